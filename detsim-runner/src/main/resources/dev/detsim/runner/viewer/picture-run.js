// The run: its events, as dev.detsim.runner.viewer.EventBytes has written them, a column for each property, and which of them are shown.
// Events, texts and names are numbers everywhere: a million objects would fill the memory.
const ACK = 'ACKNOWLEDGEMENT'
const LOST = -1
const LOSS_NOTICE = 1, OWN_ROW = 2 // the forms of an event besides the plain one

/** Texts by their numbers. They are decoded when somebody asks. */
class Texts {
  constructor(bytes) {
    Object.assign(this, { bytes, starts: [], ends: [], known: [] })
  }

  get count() {
    return this.starts.length
  }

  get(number) {
    return this.known[number] ??= new TextDecoder().decode(this.bytes.subarray(this.starts[number], this.ends[number]))
  }

  add(text, start = 0, end = 0) {
    this.starts.push(start)
    this.ends.push(end)
    if (text !== undefined) this.known[this.count - 1] = text
    return this.count - 1
  }

  /** For each text, whether it has the property. */
  which(has) {
    return Uint8Array.from(this.starts, (_, number) => has(this.get(number)) ? 1 : 0)
  }
}

/** Reads numbers, which have seven bits in a byte, and texts, which are there when they come for the first time. */
class Reader {
  constructor(bytes) {
    Object.assign(this, { bytes, at: 0 })
  }

  number() {
    let byte = this.bytes[this.at++], value = byte & 127
    for (let unit = 128; byte > 127; unit *= 128) {
      byte = this.bytes[this.at++]
      value += (byte & 127) * unit
    }
    return value
  }

  text(texts) {
    const number = this.number()
    if (number === texts.count) {
      const length = this.number()
      this.at += length
      texts.add(undefined, this.at - length, this.at)
    }
    return number
  }
}

function readRun(bytes) {
  const end = bytes.length - 4, length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(end)
  const run = JSON.parse(new TextDecoder().decode(bytes.subarray(end - length, end)))
  const count = run.count + (run.failed ? 1 : 0)
  Object.assign(run, {
    size: 0, names: new Texts(bytes), texts: new Texts(bytes), step: new Int32Array(count), time: new Float64Array(count),
    part: new Int32Array(count), place: new Int32Array(count), kind: new Int32Array(count), text: new Int32Array(count),
    words: new Int32Array(count), location: new Int32Array(count), form: new Uint8Array(count), trigger: [],
    end: new Float64Array(count), peer: new Int32Array(count), // end: 0 for what takes no time
  })
  readEvents(run, new Reader(bytes))
  if (run.failed) nameFailure(run)
  run.spans = run.spans.map(span => ({ ...span, from: shifted(run, span.from), to: shifted(run, span.to) }))
  run.places = placesOf(run)
  run.arrives = run.place.map((_, at) => run.end[at] > 0 ? arrival(run, at) : at)
  return run
}

function readEvents(run, from) {
  const failedIn = run.failed?.step ?? Infinity
  for (let i = 0, step = 0, second = 0, part = 0; i < run.count; i++) {
    step += from.number()
    second += from.number()
    part += from.number()
    if (part >= 1e9) {
      part -= 1e9
      second++
    }
    if (step > failedIn) run.failure ??= run.size++ // it follows the last event of its step
    const at = run.size++
    run.step[at] = step
    run.time[at] = second * 1e9 + part
    run.part[at] = part
    run.place[at] = from.text(run.names)
    run.kind[at] = from.text(run.names)
    run.text[at] = from.text(run.texts)
    run.form[at] = from.number()
    if (run.form[at] === OWN_ROW) {
      run.words[at] = from.text(run.texts)
      run.location[at] = from.text(run.texts)
    }
    const reach = from.number()
    if (reach === 2) run.end[at] = endOf(second + from.number(), part + from.number())
    if (reach === 1) run.end[at] = LOST
    if (reach > 0) run.peer[at] = from.text(run.names)
  }
}

/** Rounded as the time of an event is, so that the two can be compared. */
const endOf = (second, part) => part >= 1e9 ? (second + 1) * 1e9 + (part - 1e9) : second * 1e9 + part

function nameFailure(run) {
  const at = run.failure ??= run.size++, { step, what } = run.failed
  run.step[at] = step
  run.time[at] = run.time[at - 1] ?? 0
  run.part[at] = run.part[at - 1] ?? 0
  run.place[at] = run.names.add('')
  run.kind[at] = run.names.add('FAILURE')
  run.text[at] = run.texts.add(what)
}

/** The number that the event has since the failure is one of them. */
const shifted = (run, at) => at + (at >= run.failure ? 1 : 0)

/**
 * The nodes and threads, by the numbers of their names. Threads of a node that live at the same time have lines of their own; line 0 is
 * that of the node itself.
 */
function placesOf(run) {
  const last = new Int32Array(run.names.count), places = [], ends = new Map(run.nodes.map(node => [node, [Infinity]]))
  run.place.forEach((name, at) => last[name] = at)
  run.place.forEach((name, at) => places[name] ??= placed(run.names.get(name), at, last[name], ends))
  run.lines = new Map([...ends].map(([node, lines]) => [node, lines.length]))
  return Array.from(places, place => place ?? { name: '', node: '', thread: '', line: 0 })
}

function placed(name, first, last, ends) {
  const slash = name.indexOf('/'), node = slash < 0 ? name : name.slice(0, slash), thread = slash < 0 ? '' : name.slice(slash + 1)
  const lines = ends.get(node) ?? [Infinity], free = lines.findIndex(end => end < first), line = free < 0 ? lines.length : free
  if (thread) lines[line] = last
  return { name, node, thread, first, last, line: thread ? line : 0 }
}

/** The number of the first event that has a property which all later ones have, too. */
function firstWhere(run, has) {
  let low = 0, high = run.size
  while (low < high) {
    const middle = low + high >> 1
    if (has(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/** The event at the other node at that time, or else the first that is not earlier. */
function arrival(run, sent) {
  const end = run.end[sent], first = Math.max(sent + 1, firstWhere(run, at => run.time[at] >= end))
  for (let at = first; at < run.size && run.time[at] === end; at++) {
    if (run.place[at] === run.peer[sent]) return at
  }
  return first
}

/** What remains when some kinds and nodes are hidden: the rows, and for each event how many rows are before it. */
function rowsOf(run, hidden, isWanted) {
  const kinds = run.names.which(kind => !hidden.has(kind)), always = run.names.which(kind => kind === 'FAULT' || kind === 'FAILURE')
  const places = Uint8Array.from(run.places, place => hidden.has('node ' + place.node) ? 0 : 1)
  const rows = new Int32Array(run.size), before = new Int32Array(run.size + 1)
  const trigger = new Set(run.trigger)
  let count = 0
  for (let at = 0; at < run.size; at++) {
    before[at] = count
    const kind = run.kind[at]
    const isShown = kinds[kind] && (always[kind] || places[run.place[at]]) || trigger.has(at)
    if (isShown && isWanted(at) && !(kinds[run.kind[at + 1]] && isSaidAgain(run, at))) rows[count++] = at
  }
  before[run.size] = count
  return { rows: rows.subarray(0, count), before, reaching: rows.subarray(0, count).filter(at => run.end[at] !== 0) }
}

/** The network says that a segment is lost, and then the packet, which knows more. */
function isSaidAgain(run, at) {
  return run.end[at + 1] === LOST && run.time[at + 1] === run.time[at] && run.place[at + 1] === run.place[at] && run.form[at] === LOSS_NOTICE
}

const kindOf = (run, at) => run.names.get(run.kind[at])
const textOf = (run, at) => run.texts.get(run.text[at])
const wordsOf = (run, at) => run.form[at] === OWN_ROW ? run.texts.get(run.words[at]) : textOf(run, at)
const locationOf = (run, at) => run.form[at] === OWN_ROW ? run.texts.get(run.location[at]) : ''
const placeOf = (run, at) => run.places[run.place[at]]
