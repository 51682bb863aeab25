// What people do with mouse and keys, what the printer gets, and the start.
const ROWS_OF_A_PAGE = 35, MOST_PAGES = 20, PAPER_WIDTH = 980

/** The rows from the top of the window on, as pages with the names of the nodes. Patterns in what is not printed would not be, either. */
function printable() {
  const paper = layout(run, [...place.lanes.keys()], run.bars, PAPER_WIDTH), sheets = []
  for (let i = 0; i < MOST_PAGES && top + i * ROWS_OF_A_PAGE < view.rows.length; i++) {
    const one = html('div', 'page')
    one.append(heads(run, paper), sheet(run, view, paper, Math.floor(top) + i * ROWS_OF_A_PAGE, ROWS_OF_A_PAGE))
    sheets.push(one)
  }
  setColumns(byId('paper'), paper)
  byId('view').replaceChildren()
  byId('paper').replaceChildren(...sheets)
}

function scrolled() {
  const room = height() - scroller.clientHeight
  const row = room > 0 ? scroller.scrollTop / room * lastTop() : 0
  if (Math.abs(row - top) * room > lastTop()) {
    top = row
    requestAnimationFrame(draw)
  }
}

/** Where a pixel of the scroll bar is many rows, the wheel still goes from row to row. */
function wheeled(event) {
  if (view.rows.length * ROW > HIGHEST) {
    event.preventDefault()
    scrollToRow(top + event.deltaY / (event.deltaMode ? 1 : ROW))
  }
}

const any = () => true
const KEYS = {
  f: () => turnTo(1, isChange), F: () => turnTo(-1, isChange), n: () => turnTo(1, isFound ?? any), N: () => turnTo(-1, isFound ?? any),
  t: nextTrigger, '?': () => byId('whole').textContent = HELP,
  e: () => choose(run.failure), m: otherEnd, g: () => byId('place').focus(), '/': () => byId('search').focus(),
  '+': () => zoom(.5), '-': () => zoom(2), 0: () => zoom(Infinity),
}
const KEYS_OF_ROWS = {
  ArrowDown: () => turnTo(1, any), ArrowUp: () => turnTo(-1, any), Home: () => choose(view.rows[0]), End: () => choose(view.rows.at(-1)),
  PageDown: () => leap(page()), PageUp: () => leap(-page()),
}

function leap(rows) {
  const from = chosen === undefined ? top : rowOf(chosen)
  choose(view.rows[Math.max(0, Math.min(view.rows.length - 1, Math.floor(from) + rows))])
}

function pressed(event) {
  const isText = event.target.matches('input:not([type=checkbox])')
  const action = isText || event.ctrlKey || event.altKey || event.metaKey ? undefined
    : KEYS[event.key] ?? (event.target === scroller || event.target === document.body ? KEYS_OF_ROWS[event.key] : undefined)
  if (action) {
    event.preventDefault()
    action()
  } else if (event.key === 'Escape') scroller.focus()
}

function zoom(factor, x = overview.x(chosen ?? overview.from)) {
  overview.zoom(factor, x)
  drawOverview()
}

/** The wheel zooms; a click, or a drag, leads to what is there. */
function listenToOverview(canvas) {
  const lead = event => event.buttons === 1 && choose(view.rows[Math.min(view.rows.length - 1, rowOf(overview.at(event.offsetX)))])
  canvas.onpointerdown = event => {
    canvas.setPointerCapture(event.pointerId)
    lead(event)
  }
  canvas.onpointermove = lead
  canvas.ondblclick = () => zoom(Infinity)
  canvas.addEventListener('wheel', event => {
    event.preventDefault()
    if (event.shiftKey || event.deltaX) overview.move(overview.from + (event.deltaX || event.deltaY) / overview.width * (overview.to - overview.from))
    else overview.zoom(2 ** (event.deltaY / (event.deltaMode ? 6 : 200)), event.offsetX)
    drawOverview()
  }, { passive: false })
}

function listen() {
  scroller.onscroll = scrolled
  scroller.addEventListener('wheel', wheeled, { passive: false })
  scroller.onclick = event => getSelection().isCollapsed && choose(event.target.closest('.row')?.at)
  document.onkeydown = pressed
  byId('search').oninput = () => { search(); show() }
  byId('only-found').onchange = show
  byId('search').onkeydown = event => event.key === 'Enter' && (event.shiftKey ? KEYS.N : KEYS.n)()
  byId('found-before').onclick = KEYS.N
  byId('found-after').onclick = KEYS.n
  byId('change-before').onclick = KEYS.F
  byId('change-after').onclick = KEYS.f
  byId('to-trigger').onclick = KEYS.t
  byId('to-failure').onclick = KEYS.e
  byId('all-kinds').onclick = () => checkAll(byId('kinds'))
  byId('all-nodes').onclick = () => checkAll(byId('nodes'))
  byId('place').onchange = () => go(byId('place').value)
  listenToOverview(byId('overview'))
  matchMedia('(prefers-color-scheme: dark)').onchange = draw
  window.onresize = show
  window.onhashchange = goToAddress
  window.onbeforeprint = printable
  window.onafterprint = () => { byId('paper').replaceChildren(); draw() }
}

function start(bytes) {
  run = readRun(bytes)
  run.trigger = findTrigger(run)
  run.bars = arrangeFaults(run.spans)
  overview = new Overview(byId('overview'), run)
  separateWireMessages()
  hideNoise()
  addSwitches()
  tellVerdict()
  tellTrigger()
  tellHistory()
  byId('tools').hidden = false
  byId('whole').textContent = HELP
  show()
  listen()
  goToAddress()
  if (!location.hash) byId('whole').textContent = HELP
  scroller.focus()
}
