// The page: what is seen of the run, and how people move in it.
const HIGHEST = 8_000_000 // browsers have no taller elements
const byId = id => document.getElementById(id)
const scroller = byId('run')
const hidden = new Set()
let run, view, place, overview, top = 0, chosen, isFound

/** Rows that fit in the window. */
const page = () => Math.max(1, Math.floor(scroller.clientHeight / ROW))
const lastTop = () => Math.max(0, view.rows.length - scroller.clientHeight / ROW)
const height = () => Math.min(HIGHEST, view.rows.length * ROW)
const shownNodes = () => run.nodes.filter(node => !hidden.has('node ' + node))
const rowOf = at => view.before[at]

function draw() {
  const gone = top % 1 * ROW, sheetNow = sheet(run, view, place, Math.floor(top), page() + 2, gone)
  sheetNow.style.top = -gone + 'px'
  for (const row of sheetNow.querySelectorAll('.row')) {
    row.classList.toggle('chosen', row.at === chosen)
    row.classList.toggle('hit', isFound !== undefined && isFound(row.at))
  }
  byId('view').replaceChildren(sheetNow)
  drawOverview()
}

function drawOverview() {
  const first = view.rows[Math.floor(top)] ?? 0, last = view.rows[Math.min(view.rows.length - 1, Math.floor(top) + page())] ?? 0
  overview.draw({ view, first, last, chosen, isFound })
}

function setColumns(element, { columns }) {
  element.style.setProperty('--columns', columns.slice(0, -1).filter(letters => letters).map(letters => letters + 'ch').join(' ') + ' 1fr')
}

function arrange() {
  overview.arrange(shownNodes())
  place = layout(run, shownNodes(), run.bars, scroller.clientWidth)
  setColumns(document.body, place)
  byId('heads').replaceChildren(heads(run, place))
  byId('height').style.height = Math.max(0, height() - scroller.clientHeight) + 'px'
}

/** Shows other kinds or nodes; the chosen event stays where it is. */
function show() {
  const offset = chosen === undefined ? 0 : rowOf(chosen) - top
  view = rowsOf(run, hidden, isFound && byId('only-found').checked ? isFound : () => true)
  arrange()
  tellFound()
  scrollToRow(chosen === undefined ? top : rowOf(chosen) - offset)
}

function scrollToRow(row) {
  top = Math.max(0, Math.min(lastTop(), row))
  scroller.scrollTop = lastTop() ? top / lastTop() * (height() - scroller.clientHeight) : 0
  draw()
}

const HELP = 'Keys: arrows = select an event and show its full text here; t = minimal trigger; e = failure; f / F = next / previous fault or '
  + 'process event; m = other end of a packet; g = go to a step or time; / = find; n / N = next / previous match; + / - = zoom the overview; '
  + '0 = reset the zoom; ? = this help.'

/** All that is known of an event. */
function whole(at) {
  const travel = run.end[at] > 0 ? `  takes ${duration(run.end[at] - run.time[at])}` : ''
  return `${seconds(run, at)} s  step ${run.step[at]}  ${visible(placeOf(run, at).name)}${travel}\n${visible(textOf(run, at), /[\n\t]/)}`
}

function choose(at) {
  if (at === undefined) return
  chosen = at
  overview.follow(at)
  const row = rowOf(at)
  byId('whole').textContent = at === run.failure ? HELP : whole(at) // the failure stands above
  if (row < top || row >= top + page() - 1) scrollToRow(Math.round(row - page() * .6))
  else draw()
}

/** To a step such as 9192, or a time such as 5.25 or 5 s. */
function go(words) {
  const [, number, unit] = /^\s*([\d.,]+)\s*(s?)\s*$/.exec(words) ?? []
  if (!number) return
  const plain = number.replaceAll(',', ''), isTime = unit || plain.includes('.')
  const at = firstWhere(run, at => isTime ? run.time[at] >= Math.round(plain * 1e9) : run.step[at] >= +plain)
  choose(view.rows[Math.min(rowOf(at), view.rows.length - 1)])
}

/** The next row that is wanted, or the one before; after the last found comes the first. */
function turnTo(way, isWanted) {
  const count = view.rows.length, from = chosen === undefined ? Math.floor(top) - (way > 0) : rowOf(chosen)
  const isHidden = chosen !== undefined && view.rows[from] !== chosen
  for (let i = isHidden && way > 0 ? 0 : 1; i <= count; i++) {
    const row = from + way * i, inside = row >= 0 && row < count
    if (!inside && isWanted !== isFound) return
    const at = view.rows[(row + count) % count]
    if (isWanted(at)) return choose(at)
  }
}

const isChange = at => ['FAULT', 'PROCESS', 'FAILURE'].includes(kindOf(run, at))

/** From where a packet sets out to where it arrives, and back. */
function otherEnd() {
  if (chosen === undefined) return
  const sent = run.end[chosen] > 0 ? undefined : view.reaching.findLast(at => at < chosen && run.end[at] > 0 && run.arrives[at] === chosen)
  const other = run.end[chosen] > 0 ? run.arrives[chosen] : sent
  if (other !== undefined && view.rows[rowOf(other)] === other) choose(other)
}

function search() {
  const words = byId('search').value.toLowerCase(), has = text => text.toLowerCase().includes(words)
  const texts = words && run.texts.which(has), places = words && Uint8Array.from(run.places, place => has(place.name) ? 1 : 0)
  isFound = words ? at => texts[run.text[at]] + places[run.place[at]] > 0 : undefined
}

function tellFound() {
  const count = isFound ? view.rows.reduce((sum, at) => sum + isFound(at), 0) : 0
  byId('found').textContent = isFound ? count.toLocaleString('en') + (count === 1 ? ' match' : ' matches') : ''
}

/** The place that the address names, such as #step=9192 or #time=5.25; else the minimal trigger, the failure, or the beginning. */
function goToAddress() {
  const [, what, where] = /^#(step|time)=([\d.]+)$/.exec(location.hash) ?? []
  if (what) go(where + (what === 'time' ? ' s' : ''))
  else if (run.trigger.length && location.hash !== '#failure') goToTrigger(run.trigger[0])
  else choose(run.failure)
}
