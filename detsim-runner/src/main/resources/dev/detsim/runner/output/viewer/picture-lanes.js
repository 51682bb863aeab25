// Some rows of the run: what happened, and beside it the lanes of the nodes with their threads, packets, faults and hold-ups.
const ROW = 18, BAR = 15, MOST_BARS = 6, HEAD_LETTER = 6.1
const STATES = { DOWN: 'down', PAUSED: 'paused', CUT: 'cut off', FAULT: '' }

/** An element of HTML or, with attributes, of SVG. */
function html(name, className, text = '') {
  const element = document.createElement(name)
  element.className = className
  element.textContent = text
  return element
}

function svg(name, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value)
  element.append(...children)
  return element
}

/** Gives faults that overlap bars of their own; returns how many bars there are side by side. */
function arrangeFaults(spans) {
  const ends = []
  for (const span of spans.filter(s => s.state === 'FAULT').sort((a, b) => a.from - b.from)) {
    const free = ends.findIndex(end => end <= span.from)
    span.bar = free < 0 ? ends.length : free
    ends[span.bar] = span.to
  }
  return ends.length
}

/** Returns the positions of lanes and columns in a list of that width. Lanes get the width that their names need, as far as there is room. */
function layout(run, nodes, bars, width) {
  const shownBars = Math.min(bars, width < 700 ? 2 : MOST_BARS), left = shownBars * BAR + 4, letter = letterWidth(), room = width * .3 - left
  const threads = namedThreads(run, nodes, room / HEAD_LETTER), lanes = new Map()
  const wanted = nodes.map(node => threads.length ? (threads.length + 1) * (longestThread(threads) + 1) * HEAD_LETTER
    : Math.max(30, node.length * HEAD_LETTER + 4, Math.min(50, run.lines.get(node) * 8)))
  const scale = Math.min(1, room / wanted.reduce((sum, one) => sum + one, 0))
  let x = left
  nodes.forEach((node, i) => {
    lanes.set(node, { left: x, width: wanted[i] * scale, lines: run.lines.get(node) })
    x += wanted[i] * scale
  })
  const columns = columnsOf(run, (width - x - 10) / letter)
  return { lanes, bars: shownBars, left: x + 6, columns, threads, letters: columns.at(-1) }
}

const longestThread = threads => Math.max(...threads.map(one => Math.max(one.thread.length, one.node.length)))

/** Returns the threads of a single node, if the heading has room for about six letters of each name. */
function namedThreads(run, nodes, letters) {
  const threads = nodes.length === 1 && isSteady(run, nodes[0]) ? run.places.filter(one => one.thread && one.node === nodes[0]) : []
  return (threads.length + 1) * 6 <= letters ? threads : []
}

/** Whether no two threads of the node have the same line, one after the other. */
const isSteady = (run, node) => run.places.filter(place => place?.node === node && place.thread).length === run.lines.get(node) - 1

/** Returns the widths of the columns for time, step, kind, place and words, in letters. Some give way if the words have too little room. */
function columnsOf(run, letters) {
  const last = run.size - 1, longest = run.places.reduce((most, place) => Math.max(most, place.name.length), 6)
  const widths = [last < 0 ? 4 : microseconds(run, last).length, Math.max(4, last < 0 ? 0 : run.step[last].toLocaleString('en').length),
    run.longestKind, Math.min(longest, 16)]
  const least = Math.min(40, letters * .5), words = () => Math.floor(letters - widths.reduce((sum, one) => sum + (one && one + 1), 1))
  for (const i of [0, 2]) if (words() < least) widths[i] = 0
  if (words() < least) widths[3] = Math.min(widths[3], 12)
  return [...widths, Math.max(8, words())]
}

const microseconds = (run, at) => seconds(run, at).slice(0, -3)

function letterWidth() {
  const letters = document.body.appendChild(html('span', 'ruler', 'm'.repeat(100)))
  const width = letters.getBoundingClientRect().width / 100
  letters.remove()
  return width
}

/** The line of a thread within the lane of its node; that of the node itself comes first. */
function lineX({ lanes }, place) {
  const lane = lanes.get(place.node)
  return lane && lane.left + (place.line + .5) * lane.width / lane.lines
}

/** Returns the heading of the list, which is always one line high. */
function heads(run, place) {
  const lanes = [...place.lanes], line = html('div', 'heads'), columns = cells('row', ['time', 'step', 'kind', 'thread', 'event'], place)
  const apart = Math.ceil(24 / Math.min(...lanes.map(([, lane]) => lane.width))) // of very many nodes, only some are named
  for (const [name, { left, width, lines }] of lanes.filter((_, i) => i % apart === 0)) {
    line.append(head(name, left, place.threads.length ? width / lines : width * apart),
      ...place.threads.map(one => head(one.thread, left + one.line * width / lines, width / lines)))
  }
  line.prepend(columns)
  return line
}

/** A name that is too long keeps its end, because that has the number of a node. */
function head(name, left, width) {
  const room = Math.floor(width / HEAD_LETTER), head = html('b', '', visible(name.length > room && room > 1 ? name[0] + '…' + name.slice(name.length + 2 - room) : name))
  head.title = visible(name)
  head.style.cssText = `left: ${left}px; width: ${width}px`
  return head
}

function cells(className, texts, { left, columns }) {
  const row = html('div', className), names = ['time', 'step', 'kind', 'place', 'words']
  row.style.marginLeft = left + 'px'
  row.append(...texts.map((text, i) => html('span', names[i], text)).filter((_, i) => columns[i]))
  return row
}

/** So many rows from that one on; of the first, {@code gone} pixels are above the window. */
function sheet(run, view, place, from, count, gone = 0) {
  const rows = [...view.rows.subarray(from, from + count)]
  const height = rows.length * ROW, y = at => (view.before[at] - from) * ROW
  const drawing = svg('svg', { width: place.left, height, 'aria-hidden': 'true' }, patterns()), names = []
  for (const [node, lane] of place.lanes) {
    const x = lineX(place, { node, line: 0 })
    drawing.append(svg('rect', { class: 'lane', x: lane.left + 1, y: 0, width: Math.max(1, lane.width - 2), height }), svg('line', { class: lane.width < 12 ? 'life' : 'node', x1: x, x2: x, y1: 0, y2: height }))
  }
  for (const span of run.spans) {
    const top = Math.max(-9, y(span.from)), bottom = Math.min(height + 9, Math.max(y(span.to), y(span.from) + 4))
    if (bottom > 0 && top < height) names.push(...band(drawing, place, span, top, bottom, gone))
  }
  for (const one of new Set(rows.map(at => placeOf(run, at)))) drawing.append(...life(place, one, y(one.first), y(one.last), height))
  rows.forEach((at, i) => drawing.append(...point(run, place, rows, i)))
  for (const at of view.reaching) {
    if (view.before[at] >= from + count) break
    if (view.before[run.arrives[at]] >= from - 1) drawing.append(...reach(run, place, at, y(at) + ROW / 2, arrivalY(run, view, at, y)))
  }
  drawing.append(...names)
  const whole = html('div', 'sheet')
  whole.append(drawing, ...rows.map(at => line(run, at, place)))
  return whole
}

/** From the first event of a thread to its last. */
function life(place, one, first, last, height) {
  const x = lineX(place, one), top = Math.max(0, first + ROW / 2), bottom = Math.min(height, last + ROW / 2)
  return x === undefined || !one.thread ? [] : [svg('line', { class: 'life', x1: x, x2: x, y1: top, y2: bottom })]
}

/** A point for the event, joined to the one before if the same thread has gone on. */
function point(run, place, rows, i) {
  const x = lineX(place, placeOf(run, rows[i])), y = i * ROW + ROW / 2
  if (x === undefined) return []
  const isSame = i > 0 && run.place[rows[i]] === run.place[rows[i - 1]] && placeOf(run, rows[i]).thread
  const dot = svg('circle', { class: 'point', cx: x, cy: y, r: 2.5 })
  return isSame ? [svg('line', { class: 'runs', x1: x, x2: x, y1: y - ROW, y2: y }), dot] : [dot]
}

/** In the middle of the row in which it arrives; if that is hidden, between its neighbours. */
function arrivalY(run, view, at, y) {
  const arrives = run.arrives[at], isShown = view.before[arrives + 1] > view.before[arrives]
  return y(arrives) + (isShown ? ROW / 2 : 0)
}

function line(run, at, place) {
  const kind = kindOf(run, at), { letters, columns } = place
  const row = cells(`row ${kind} ${run.end[at] === LOST ? 'gone' : ''} ${run.trigger.includes(at) ? 'trigger' : ''}`,
    [microseconds(run, at), run.step[at].toLocaleString('en'), kindName(kind), fittedPlace(placeOf(run, at), columns[3]),
      fitted(wordsOf(run, at), locationOf(run, at), letters)], place)
  row.dataset.event = at
  row.title = textOf(run, at).length > letters ? visible(textOf(run, at), /[\n\t]/) : ''
  return row
}

/** Draws a state of a node across its lane, or a fault as a bar on the left; returns its name, which comes above all else. */
function band(drawing, place, span, top, bottom, gone) {
  const isFault = span.state === 'FAULT', lane = place.lanes.get(span.node)
  if (!isFault && !lane || isFault && span.bar >= place.bars) return []
  const width = isFault ? BAR - 3 : lane.width - 2, left = isFault ? span.bar * BAR + 3 : lane.left + 1
  const words = isFault ? span.words : STATES[span.state], start = Math.max(top, gone)
  const isUpright = !isFault && width > 54
  const letters = isUpright ? words.length : Math.floor((bottom - start - 6) / 6.7)
  const text = bottom - start < 14 || width < 12 ? '' : letters < words.length ? words.slice(0, Math.max(0, letters - 1)) + '…' : words
  drawing.append(svg('rect', { class: 'band ' + span.state, x: left, y: top, width, height: bottom - top, fill: `url(#${span.state})` },
    svg('title', {}, isFault ? span.words : `${STATES[span.state]} (${span.words})`)))
  return [isUpright ? svg('text', { class: 'name', x: left + width / 2, y: start + 13, 'text-anchor': 'middle' }, text)
    : svg('text', { class: 'name', transform: `translate(${left + width / 2 - 4} ${start + 4}) rotate(90)` }, text)]
}

/** What is on its way, or held up, from that event on. */
function reach(run, place, at, y, arrives) {
  const x = lineX(place, placeOf(run, at)), peer = run.names.get(run.peer[at]), kind = kindOf(run, at)
  const to = peer ? lineX(place, { node: peer, line: 0 }) : x
  if (x === undefined || to === undefined) return []
  if (run.end[at] === LOST) {
    const middle = (x + to) / 2, end = y + ROW / 2
    return [svg('line', { class: 'lost', x1: x, y1: y, x2: middle, y2: end }), svg('path', { class: 'cross', d: `M${middle - 4},${end - 4} l8,8 m0,-8 l-8,8` })]
  }
  if (kind === 'HOLD_UP') return [svg('line', { class: 'held', x1: x, x2: x, y1: y, y2: Math.max(arrives, y + 3) })]
  const isAck = kind === ACK
  return [svg('line', { class: isAck ? 'ack' : 'way', x1: x, y1: y, x2: to, y2: arrives, 'marker-end': isAck ? 'url(#ring)' : 'url(#tip)' })]
}

/** Each state has a pattern of its own, for those who do not see its colour. */
function patterns() {
  const hatch = (id, d) => svg('pattern', { id, width: 8, height: 8, patternUnits: 'userSpaceOnUse' },
    svg('rect', { class: 'tint ' + id, width: 8, height: 8 }), svg('path', { class: 'hatch ' + id, d }))
  return svg('defs', {}, hatch('CUT', 'M-2,2 l4,-4 M0,8 l8,-8 M6,10 l4,-4'), hatch('DOWN', 'M0,4 h8'), hatch('PAUSED', 'M2,0 v8'),
    hatch('FAULT', 'M-2,6 l4,4 M0,0 l8,8 M6,-2 l4,4'),
    svg('marker', { id: 'tip', markerWidth: 7, markerHeight: 7, refX: 7, refY: 3.5, orient: 'auto' }, svg('path', { d: 'M0,0 L7,3.5 L0,7', fill: 'var(--way)' })),
    svg('marker', { id: 'ring', markerWidth: 6, markerHeight: 6, refX: 5, refY: 3 }, svg('circle', { cx: 3, cy: 3, r: 2, fill: 'none', stroke: 'var(--faint)' })))
}
