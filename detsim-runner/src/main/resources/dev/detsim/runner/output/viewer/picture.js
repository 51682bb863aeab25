// The event list: which rows it shows, which one is selected, and where it is scrolled to.
const HIGHEST = 8_000_000 // browsers have no taller elements
const byId = id => document.getElementById(id)
const scroller = byId('run')
/** The kinds and nodes that the checkboxes hide, and the events that links have revealed all the same. */
const hidden = new Set(), revealed = new Set()
/** The height for which the list was last laid out. */
let listHeight = 0
let run, view, place, overview, top = 0, chosen, isFound

/** Returns the number of rows that fit into the list. */
const page = () => Math.max(1, Math.floor(scroller.clientHeight / ROW))
const lastTop = () => Math.max(0, view.rows.length - scroller.clientHeight / ROW)
const height = () => Math.min(HIGHEST, view.rows.length * ROW)
const shownNodes = () => run.nodes.filter(node => !hidden.has('node ' + node))
/** Returns the row of an event, or the next row if the event is hidden. */
const rowOf = at => view.before[at]
const isShown = at => view.rows[rowOf(at)] === at
const isInSight = at => rowOf(at) >= top - .01 && rowOf(at) + 1 <= top + listHeight / ROW + .01
const count = (number, one, many = one + 's') => `${number.toLocaleString('en')} ${number === 1 ? one : many}`

/** Shows a remark beside the toolbar, until the next action. */
function hint(text, isProblem = false) {
  byId('hint').textContent = byId('hint').title = visible(text)
  byId('hint').classList.toggle('problem', isProblem)
}

const refuse = text => hint(text, true)

function draw() {
  const gone = top % 1 * ROW, rows = sheet(run, view, place, Math.floor(top), page() + 2, gone)
  rows.style.top = -gone + 'px'
  for (const row of rows.querySelectorAll('.row')) {
    row.classList.toggle('hit', isFound !== undefined && isFound(+row.dataset.event))
    row.classList.toggle('revealed', revealed.has(+row.dataset.event))
  }
  byId('view').replaceChildren(rows)
  markSelection()
}

/** Highlights the row of the selected event, and every link to it. */
function markSelection() {
  for (const element of document.querySelectorAll('[data-event]')) element.classList.toggle('chosen', +element.dataset.event === chosen)
  drawOverview()
}

function drawOverview() {
  const first = view.rows[Math.floor(top)] ?? 0, last = view.rows[Math.min(view.rows.length - 1, Math.floor(top) + page())] ?? 0
  overview.draw({ view, first, last, chosen, isFound })
}

function setColumns(element, { columns }) {
  element.style.setProperty('--columns', columns.slice(0, -1).filter(letters => letters).map(letters => letters + 'ch').join(' ') + ' 1fr')
}

/** Lays out the list for its current size and rows. */
function arrange() {
  overview.arrange(shownNodes())
  place = layout(run, shownNodes(), run.bars, scroller.clientWidth)
  setColumns(document.body, place)
  byId('heads').replaceChildren(heads(run, place))
  listHeight = scroller.clientHeight
  byId('height').style.height = Math.max(0, height() - scroller.clientHeight) + 'px'
}

/** Computes the rows again. The selected event keeps its position if it is in sight, and otherwise the first row does. */
function updateRows() {
  const anchor = view && (chosen !== undefined && isInSight(chosen) ? chosen : view.rows[Math.floor(top)])
  const offset = anchor === undefined ? 0 : rowOf(anchor) - top
  view = rowsOf(run, hidden, revealed, isFound && byId('only-found').checked ? isFound : () => true)
  arrange()
  scrollToRow(anchor === undefined ? 0 : rowOf(anchor) - offset)
}

/** Applies changed filters, which also hide what links have revealed. */
function filter() {
  revealed.clear()
  updateRows()
  tellMatches()
}

function resized() {
  const wasInSight = chosen !== undefined && isInSight(chosen)
  arrange()
  scrollToRow(top)
  if (wasInSight) scrollIntoSight(chosen)
}

function scrollToRow(row) {
  top = Math.max(0, Math.min(lastTop(), row))
  scroller.scrollTop = lastTop() ? top / lastTop() * (height() - scroller.clientHeight) : 0
  draw()
}

/** Scrolls as little as possible for a neighboring row, and otherwise shows the event with some of its past. */
function scrollIntoSight(at) {
  const row = rowOf(at), rows = scroller.clientHeight / ROW
  if (isInSight(at)) return
  scrollToRow(row >= top - 1 && row <= top + rows + 1 ? Math.min(row, Math.max(top, row + 1 - rows)) : Math.round(row - rows * .6))
}

/** Returns all that is known of an event. */
function whole(at) {
  const travel = run.end[at] > 0 ? `  takes ${duration(run.end[at] - run.time[at])}` : ''
  return [html('b', '', `step ${run.step[at].toLocaleString('en')}  ${seconds(run, at)} s  ${visible(placeOf(run, at).name)}${travel}\n`),
    visible(textOf(run, at), /[\n\t]/)]
}

/** Selects an event without moving any row. */
function select(at) {
  chosen = at
  overview.follow(at)
  byId('whole').replaceChildren(...whole(at))
  byId('whole').scrollTop = 0
  hint('')
  markSelection()
}

/** Selects an event and brings it into sight, even if the filters hide it. */
function choose(at) {
  if (at === undefined) return
  const wasHidden = !isShown(at)
  if (wasHidden) {
    revealed.add(at)
    updateRows()
  }
  select(at)
  scrollIntoSight(at)
  if (wasHidden) hint('The filters hide this event. It is shown until you change them.')
}

/** Moves the selection by some rows. */
function move(rows) {
  const from = chosen === undefined ? Math.ceil(top) - (rows > 0) : rowOf(chosen) - (rows > 0 && !isShown(chosen))
  choose(view.rows[Math.max(0, Math.min(view.rows.length - 1, from + rows))])
}
