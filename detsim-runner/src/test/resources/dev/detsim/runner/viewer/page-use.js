// Joins the page: uses it as people do, and writes down what they see.
const results = []
const tell = (what, found) => results.push(`${what}: ${found}`)
const all = selector => [...document.querySelectorAll(selector)]
const texts = selector => all(selector).map(element => element.textContent)
const chosenRow = () => texts('.chosen .words').join()
const press = (key, target = document.body) => target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))

function type(id, text) {
  byId(id).value = text
  byId(id).dispatchEvent(new Event('input'))
  byId(id).dispatchEvent(new Event('change'))
}

function rowsAfterClicks(...switches) {
  for (const value of switches) document.querySelector(`input[value="${value}"]`).click()
  return view.rows.length
}

function lookAtTheStart() {
  tell('title', document.title)
  tell('verdict', byId('verdict').textContent)
  tell('why', byId('why').textContent.replaceAll('\n', '|'))
  tell('lanes', texts('.heads b:not(.thread)').join(' '))
  tell('chosen', `${texts('.chosen .kind')}: ${chosenRow()}`)
  tell('last', texts('.row .words').at(-1))
  const bands = state => run.spans.filter(span => span.state === state && span.to > run.failure)
  tell('down', bands('DOWN').map(({ node, words }) => `${node} ${words}`).sort().reverse().join(', '))
  tell('cut off', bands('CUT').map(({ node }) => node).join())
  tell('bands', all('.band').length)
  tell('elements made of texts', all('img, #verdict b').length)
  tell('hidden at first', [...hidden].sort().join(', '))
}

function useTheSwitches() {
  tell('rows', `${view.rows.length}, with threads that go on ${rowsAfterClicks('STEP')}, without n2 and outputs ${rowsAfterClicks('node n2', 'OUTPUT')}`)
  document.querySelector('input[value="OUTPUT"]').click()
  document.querySelector('input[value="node n2"]').parentElement.dispatchEvent(new MouseEvent('dblclick'))
  tell('n2 alone', view.rows.length)
  byId('all-nodes').click()
  tell('all', view.rows.length)
}

function find() {
  type('search', 'LEAD')
  tell('found', byId('found').textContent)
  press('Home')
  press('n')
  tell('next found', chosenRow())
  byId('only-found').click()
  tell('only found', view.rows.length)
  byId('only-found').click()
  type('search', '')
}

function move() {
  press('Home')
  for (let i = 0; i < 3; i++) press('f')
  tell('next fault', chosenRow())
  press('ArrowUp')
  tell('before', chosenRow())
  press('m')
  tell('sent', chosenRow())
  type('place', '5')
  tell('step 5', chosenRow())
  document.querySelector('#why a').click()
  tell('the link', chosenRow())
}

/** Whether there are pixels that are mostly of that colour. */
function colours(canvas) {
  const pixels = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data, found = new Set()
  for (let i = 0; i < pixels.length; i += 4) {
    const [red, green, blue, alpha] = pixels.subarray(i, i + 4)
    if (alpha > 60) found.add(red > blue + 60 ? 'red' : blue > red + 60 ? 'blue' : Math.abs(red - blue) < 9 ? 'grey' : 'other')
  }
  return ['red', 'grey', 'blue'].filter(colour => found.has(colour)).join(' ')
}

function useTheOverview() {
  const canvas = byId('overview'), box = canvas.getBoundingClientRect()
  tell('colours of the overview', colours(canvas))
  const click = x => {
    canvas.setPointerCapture = () => {} // there is no real pointer
    canvas.dispatchEvent(new PointerEvent('pointerdown', { clientX: box.left + x, clientY: box.top + 5, buttons: 1 }))
    return chosenRow()
  }
  tell('the overview leads to', `${click(LABELS + 1)}, ${click(box.width - 6)}`)
}

for (const use of [lookAtTheStart, useTheSwitches, find, move, useTheOverview]) use()
document.body.appendChild(html('pre', '', results.join('\n'))).id = 'result'
