// Input from mouse and keyboard, printing, and the start of the viewer.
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
    draw()
  }
}

/** Where a pixel of the scroll bar is many rows, the wheel still goes from row to row. */
function wheeled(event) {
  if (view.rows.length * ROW > HIGHEST) {
    event.preventDefault()
    scrollToRow(top + event.deltaY / (event.deltaMode ? 1 : ROW))
  }
}

const KEYS = {
  f: () => nextChange(1), F: () => nextChange(-1), n: () => nextMatch(1), N: () => nextMatch(-1), t: nextTrigger, e: goToFailure,
  m: goToOtherEnd, g: () => byId('place').focus(), '/': () => byId('search').focus(), p: togglePanel, '?': () => showTab('keys'),
  '+': () => zoom(.5), '=': () => zoom(.5), '-': () => zoom(2), 0: () => zoom(Infinity),
}
/** These keys scroll a part of the panel instead, if that part itself has the focus. */
const KEYS_OF_ROWS = {
  ArrowDown: () => move(1), ArrowUp: () => move(-1), Home: () => choose(view.rows[0]), End: () => choose(view.rows.at(-1)),
  PageDown: () => move(page()), PageUp: () => move(-page()),
}

function pressed(event) {
  const { key, target } = event, isShortcut = (event.ctrlKey || event.altKey || event.metaKey) && !event.getModifierState('AltGraph')
  const action = key === 'Escape' ? () => scroller.focus()
    : isShortcut || target.matches('#search, #place') ? undefined
      : KEYS[key] ?? (target.matches('.tab, #whole') ? undefined : KEYS_OF_ROWS[key])
  if (action) {
    event.preventDefault()
    action()
  } else if (!isShortcut && /^\S$/u.test(key) && !target.matches('#search, #place')) refuse(`The key [${key}] does nothing. Press ? for the keys.`)
}

function zoom(factor, x = overview.x(chosen ?? overview.from)) {
  overview.zoom(factor, x)
  drawOverview()
}

/** The wheel zooms; a click, or a drag, leads to what is there. */
function listenToOverview(canvas) {
  const lead = event => {
    if (event.buttons === 1) choose(view.rows[Math.min(view.rows.length - 1, rowOf(overview.at(event.offsetX)))])
  }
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

function showTab(name) {
  byId('panel').hidden = false
  for (const button of document.querySelectorAll('[data-tab]')) {
    button.ariaPressed = button.dataset.tab === name
    byId(button.dataset.tab).hidden = button.dataset.tab !== name
  }
}

function togglePanel() {
  byId('panel').hidden = !byId('panel').hidden
}

function listenToPanel(divider) {
  for (const button of document.querySelectorAll('[data-tab]')) button.onclick = () => showTab(button.dataset.tab)
  divider.onpointerdown = event => divider.setPointerCapture(event.pointerId)
  divider.onpointermove = event => {
    if (!divider.hasPointerCapture(event.pointerId) || !event.movementX) return
    byId('panel').hidden = false
    byId('panel').style.width = Math.max(160, innerWidth - event.clientX - divider.offsetWidth / 2) / innerWidth * 100 + '%'
  }
  divider.ondblclick = togglePanel
}

/** A box selects its text when it gets the focus, so that typing replaces it. */
function listenToBox(box, onEnter) {
  box.addEventListener('focus', () => box.select())
  box.addEventListener('mousedown', event => {
    if (document.activeElement === box || box.type === 'search') return
    event.preventDefault() // the click would otherwise place the caret
    box.focus()
  })
  box.addEventListener('keydown', event => {
    if (event.key === 'Enter' && !event.isComposing) onEnter(event)
  })
}

function listenToTools() {
  listenToBox(byId('search'), event => nextMatch(event.shiftKey ? -1 : 1))
  listenToBox(byId('place'), () => go(byId('place').value) && scroller.focus())
  listenToBox(byId('command'), copyCommand)
  byId('search').oninput = search
  byId('only-found').onchange = filter
  const buttons = {
    'found-before': KEYS.N, 'found-after': KEYS.n, 'change-before': KEYS.F, 'change-after': KEYS.f, 'to-trigger': KEYS.t, 'to-failure': KEYS.e,
    'all-kinds': () => checkAll(byId('kinds')), 'all-nodes': () => checkAll(byId('nodes')), copy: copyCommand,
  }
  for (const [id, action] of Object.entries(buttons)) byId(id).addEventListener('click', action)
}

function listen() {
  scroller.onscroll = scrolled
  scroller.addEventListener('wheel', wheeled, { passive: false })
  scroller.addEventListener('click', event => {
    const row = [...scroller.querySelectorAll('.row')].find(row => row.getBoundingClientRect().bottom > event.clientY)
    if (row && event.target !== scroller) select(+row.dataset.event)
  })
  document.addEventListener('keydown', pressed)
  listenToTools()
  listenToPanel(byId('divider'))
  listenToOverview(byId('overview'))
  matchMedia('(prefers-color-scheme: dark)').onchange = draw
  new ResizeObserver(resized).observe(scroller)
  window.onhashchange = goToAddress
  window.onbeforeprint = printable
  window.onafterprint = () => { byId('paper').replaceChildren(); draw() }
}

/** Fills the panel, and opens the first tab that has content. */
function fillPanel(story, failure) {
  byId('to-anomaly').hidden = true
  const hasContent = { story: tellStory(story, failure), history: tellHistory(), keys: true }
  for (const button of document.querySelectorAll('[data-tab]')) button.hidden = !hasContent[button.dataset.tab]
  showTab(Object.keys(hasContent).find(name => hasContent[name]))
  byId('whole').textContent = 'Select an event to see its full text here.'
}

function start(bytes) {
  const story = readStory()
  run = readRun(bytes, story.added)
  const failure = readFailure()
  run.trigger = findTrigger(story, failure)
  run.bars = arrangeFaults(run.spans)
  overview = new Overview(byId('overview'), run)
  separateWireMessages()
  hideNoise()
  addSwitches()
  tellVerdict(failure)
  fillPanel(story, failure)
  byId('tools').hidden = byId('panes').hidden = false
  byId('to-trigger').hidden = !run.trigger.length
  byId('to-failure').hidden = !run.failed
  updateRows()
  run.trigger.filter(at => !isShown(at)).forEach(at => revealed.add(at))
  if (revealed.size) updateRows()
  listen()
  goToAddress()
  scroller.focus()
}
