// Joins the page: writes down the lanes and bars of the history, and what a click selects.
const bars = [...document.querySelectorAll('.operation')]
bars.find(bar => bar.matches('.anomaly')).click()
const results = ['lanes: ' + [...byId('history-lanes').children].map(lane => lane.textContent).join(' '),
  ...bars.map(bar => `${bar.className.replace('operation ', '')} in lane ${bar.offsetTop / 22} from column ${bar.offsetLeft / 64}: ${bar.textContent}`),
  'selected: ' + document.querySelector('.row.chosen .words').textContent, 'elements made of texts: ' + document.querySelectorAll('#history img').length]
document.body.appendChild(html('pre', '', results.join('\n'))).id = 'result'
