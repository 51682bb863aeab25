// The overview: the whole run from left to right, or a part of it, in the order of its events. The more events a pixel has, the darker it
// is; where there is room, packets and hold-ups are lines.
const LABELS = 74, AXIS = 13, NAMED_LANE = 9, MOST_NAMED = 12, MOST_LINES = 400

class Overview {
  constructor(canvas, run) {
    Object.assign(this, { canvas, run, from: 0, to: Math.max(1, run.size) })
  }

  get width() {
    return Math.max(1, this.canvas.clientWidth - LABELS - 4)
  }

  x(at) {
    return LABELS + (at - this.from) / (this.to - this.from) * this.width
  }

  at(x) {
    return Math.max(0, Math.min(this.run.size - 1, Math.floor(this.from + (x - LABELS) / this.width * (this.to - this.from))))
  }

  /** Shows fewer or more events around that place. */
  zoom(factor, x = this.x((this.from + this.to) / 2)) {
    const length = Math.min(this.run.size, Math.max(40, (this.to - this.from) * factor)), part = (x - LABELS) / this.width
    this.move(this.at(x) - part * length, length)
  }

  move(from, length = this.to - this.from) {
    this.from = Math.max(0, Math.min(this.run.size - length, from))
    this.to = this.from + Math.max(1, length)
  }

  /** Moves to the event if it is not in sight. */
  follow(at) {
    if (at < this.from || at >= this.to) this.move(at - (this.to - this.from) / 2)
  }

  /** Sets the nodes that get lanes. The height depends only on the run, so that a filter does not move the list. */
  arrange(nodes) {
    const height = Math.min(MOST_NAMED, this.run.nodes.length) * NAMED_LANE + 4
    this.nodes = nodes
    this.lane = Math.min(15, height / Math.max(1, nodes.length))
    this.faults = Math.min(4, this.run.bars) * 4 + 1
    this.canvas.style.height = this.faults + height + AXIS + 1 + 'px'
  }

  draw({ view, first, last, chosen, isFound }) {
    const { nodes, lane, faults } = this, y = new Map(nodes.map((node, i) => [node, faults + i * lane]))
    this.prepare()
    this.names(y, lane)
    for (const span of this.run.spans) this.span(span, y, lane)
    this.density(view, y, lane)
    this.reaches(view, y, lane)
    this.axis(faults + lane * nodes.length)
    this.marks(isFound, { first, last, chosen }, faults + lane * nodes.length)
  }

  /** Colours come from the style of the page; pixels may be smaller than its units. */
  prepare() {
    const { canvas } = this, scale = devicePixelRatio, style = getComputedStyle(canvas)
    canvas.width = canvas.clientWidth * scale
    canvas.height = canvas.clientHeight * scale
    this.pen = canvas.getContext('2d')
    this.pen.scale(scale, scale)
    this.pen.font = `10px ${style.fontFamily}`
    this.pen.textBaseline = 'middle'
    this.colour = name => style.getPropertyValue('--' + name)
  }

  box(colour, from, to, y, height, alpha = 1) {
    const left = Math.max(LABELS, this.x(from)), right = Math.min(LABELS + this.width, Math.max(this.x(to), this.x(from) + 1))
    this.pen.globalAlpha = alpha
    this.pen.fillStyle = this.colour(colour)
    if (right > left) this.pen.fillRect(left, y, right - left, height)
    this.pen.globalAlpha = 1
  }

  names(y, lane) {
    for (const [node, top] of y) {
      this.box('line', this.from, this.to, top + lane - 1, .5)
      this.pen.fillStyle = this.colour('ink')
      if (lane >= NAMED_LANE) this.pen.fillText(visible(node), 8, top + lane / 2, LABELS - 12)
    }
  }

  span({ state, node, from, to, bar }, y, lane) {
    if (state === 'FAULT' && bar < 4) this.box('held', from, to, bar * 4, 3)
    else if (y.has(node)) this.box(state === 'CUT' ? 'bad' : 'down', from, to, y.get(node) + 1, Math.max(1, lane - 2), state === 'PAUSED' ? .3 : .5)
  }

  /** How many rows each pixel has, lane by lane. */
  density(view, y, lane) {
    const { run } = this, width = Math.ceil(this.width), nodes = [...y.keys()], counts = nodes.map(() => new Uint32Array(width + 1))
    const lanes = Int32Array.from(run.places, place => nodes.indexOf(place.node)), scale = width / (this.to - this.from)
    for (let i = view.before[Math.floor(this.from)], end = view.before[Math.min(run.size, Math.ceil(this.to))]; i < end; i++) {
      const at = view.rows[i], node = lanes[run.place[at]]
      if (node >= 0) counts[node][Math.max(0, Math.floor((at - this.from) * scale))]++
    }
    const most = Math.log1p(counts.reduce((most, one) => one.reduce((a, b) => Math.max(a, b), most), 1))
    this.pen.fillStyle = this.colour('dense')
    counts.forEach((one, node) => one.forEach((count, x) => {
      const height = count && Math.max(2, (lane - 3) * Math.log1p(count) / most)
      if (count) this.pen.fillRect(LABELS + x, y.get(nodes[node]) + lane - 1 - height, Math.max(1, Math.min(2, scale)), height)
    }))
  }

  reaches(view, y, lane) {
    const { run } = this, seen = view.reaching.filter(at => at < this.to && run.arrives[at] >= this.from)
    const isDelay = run.names.which(kind => kind === 'HOLD_UP')
    for (const at of seen.length < MOST_LINES ? seen : seen.filter(at => isDelay[run.kind[at]])) {
      const top = y.get(placeOf(run, at).node), peer = run.names.get(run.peer[at]), isHeld = isDelay[run.kind[at]]
      if (isHeld && top !== undefined) this.box('held', at, run.arrives[at], top + lane / 2 - 1.5, 3)
      else if (top !== undefined && y.has(peer)) this.message(at, top + lane / 2, y.get(peer) + lane / 2)
    }
  }

  message(at, from, to) {
    const isLost = this.run.end[at] === LOST, x = this.x(at), end = isLost ? x : this.x(this.run.arrives[at])
    this.pen.strokeStyle = this.colour(isLost ? 'bad' : 'way')
    this.pen.globalAlpha = .6
    this.pen.beginPath()
    this.pen.moveTo(Math.max(LABELS, x), from)
    this.pen.lineTo(Math.min(LABELS + this.width, end), isLost ? (from + to) / 2 : to)
    this.pen.stroke()
    this.pen.globalAlpha = 1
  }

  axis(y) {
    this.pen.fillStyle = this.colour('faint')
    const apart = 110, most = this.run.size - 1, digits = this.run.time[most] > 1e9 ? 3 : 0
    const failure = this.x(this.run.failure ?? -Infinity)
    for (let x = LABELS; most >= 0 && x < LABELS + this.width - 70; x += apart) {
      if (x < failure && failure < x + apart + 45) continue // there it says so
      this.pen.fillRect(x, y, 1, 4)
      this.pen.fillText(seconds(this.run, this.at(x)).replace(RegExp(`.{${digits}}$`), '') + ' s', x + 3, y + AXIS / 2 + 1)
    }
  }

  /** Marks an event of the minimal trigger with a line and a triangle. */
  flag(at, bottom) {
    if (at < this.from || at >= this.to) return
    const x = this.x(at)
    this.pen.fillStyle = this.colour('held')
    this.pen.fillRect(x - 1, 0, 2, bottom)
    this.pen.fill(new Path2D(`M${x - 6},0 h12 l-6,8 z`))
  }

  /** What was found, what failed, the chosen event, and the rows that are in the window. */
  marks(isFound, { first, last, chosen }, bottom) {
    for (let at = Math.ceil(this.from); isFound && at < this.to; at++) {
      if (!isFound(at)) continue
      this.box('way', at, at, bottom, 4)
      at += Math.floor((this.to - this.from) / this.width) // one mark for each pixel is enough
    }
    if (last - first < this.to - this.from - 2) this.box('way', first, Math.max(last, first + 3 * (this.to - this.from) / this.width), 0, bottom, .2)
    if (chosen !== undefined) this.box('way', chosen, chosen, 0, bottom)
    for (const at of this.run.trigger) this.flag(at, bottom)
    const { failure } = this.run, x = this.x(failure ?? -1)
    if (x < LABELS || x > LABELS + this.width + 1) return
    this.pen.fillStyle = this.colour('bad')
    this.pen.fillRect(x - 2, 0, 2, bottom + AXIS)
    this.pen.textAlign = 'right'
    this.pen.fillText('failed', x - 5, bottom + AXIS / 2 + 1)
    this.pen.textAlign = 'left'
  }
}
