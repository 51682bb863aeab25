// Joins the page: uses the controls of the minimal trigger, and writes down which row is selected.
const results = ['listed: ' + [...document.querySelectorAll('#trigger a')].map(link => link.textContent).join('|')]
const tell = (what, button) => {
  if (button) byId(button).click()
  const row = document.querySelector('.row.chosen')
  results.push(`${what}: step ${run.step[row.at]}${row.matches('.trigger') ? ', highlighted' : ''}`)
}
tell('opens at')
tell('next trigger', 'to-trigger')
tell('failure', 'to-failure')
tell('trigger again', 'to-trigger')
document.querySelector('input[value="HOLD_UP"]').click()
tell('with delays hidden', 'to-trigger')
document.body.appendChild(html('pre', '', results.join('\n'))).id = 'result'
