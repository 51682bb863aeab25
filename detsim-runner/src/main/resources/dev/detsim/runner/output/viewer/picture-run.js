// The run: its events, as dev.detsim.runner.output.viewer.EventBytes has written them, a column for each property, and which of them are shown.
// Events, texts and names are numbers everywhere: a million objects would fill the memory.
const ACK = 'ACKNOWLEDGEMENT'
const LOST = -1, NONE = -1
const UTF8 = new TextDecoder()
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
    return this.known[number] ??= UTF8.decode(this.bytes.subarray(this.starts[number], this.ends[number]))
  }

  add(text, start = 0, end = 0) {
    this.starts.push(start)
    this.ends.push(end)
    if (text !== undefined) this.known[this.count - 1] = text
    return this.count - 1
  }

  /** Returns the number of a text, and adds the text if it is new. */
  intern(text) {
    const number = this.starts.findIndex((_, number) => this.get(number) === text)
    return number < 0 ? this.add(text) : number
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

/**
 * Reads a run. An event's number in the run, which is called `at` everywhere, also counts the failure and the events that the report has added.
 * `run.atOf` translates the indexes of the file, and `run.atOfAdded` those of the added events.
 */
function readRun(bytes, added) {
  const end = bytes.length - 4, length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(end)
  const run = JSON.parse(UTF8.decode(bytes.subarray(end - length, end)))
  const count = run.count + added.length + (run.failed ? 1 : 0), numbers = () => new Int32Array(count)
  Object.assign(run, {
    size: 0, names: new Texts(bytes), texts: new Texts(bytes), step: numbers(), time: new Float64Array(count), part: numbers(),
    place: numbers(), kind: numbers(), text: numbers(), words: numbers(), location: numbers(), form: new Uint8Array(count),
    end: new Float64Array(count), // 0 for an event that takes no time
    peer: numbers(), otherEnd: numbers().fill(NONE), atOf: new Int32Array(run.count + 1), atOfAdded: [], trigger: [],
  })
  readEvents(run, new Reader(bytes), added)
  added.forEach((event, i) => nameAdded(run, run.atOfAdded[i], event))
  if (run.failed) nameFailure(run)
  run.atOf[run.count] = run.size
  run.spans = run.spans.map(span => ({ ...span, from: run.atOf[span.from], to: run.atOf[span.to] }))
  run.places = placesOf(run)
  run.arrives = run.place.map((_, at) => run.end[at] > 0 ? arrival(run, at) : at)
  return run
}

/** Returns the number for a new event. The failure follows the last event of its step. */
function append(run, step, second, part) {
  if (step > run.failed?.step) run.failure ??= run.size++
  const at = run.size++
  run.step[at] = step
  run.time[at] = second * 1e9 + part
  run.part[at] = part
  return at
}

function readEvents(run, from, added) {
  const waiting = [...added.entries()].sort(([, a], [, b]) => a.before - b.before)
  const appendAdded = before => {
    while (waiting[0]?.[1].before <= before) {
      const [i, event] = waiting.shift()
      run.atOfAdded[i] = append(run, event.step, event.second, event.nanos)
    }
  }
  for (let i = 0, step = 0, second = 0, part = 0; i < run.count; i++) {
    appendAdded(i)
    step += from.number()
    second += from.number()
    part += from.number()
    if (part >= 1e9) {
      part -= 1e9
      second++
    }
    const at = run.atOf[i] = append(run, step, second, part)
    readContent(run, from, at, second)
    for (let senders = from.number(), n = 0; n < senders; n++) {
      const sender = run.atOf[i - from.number()]
      run.otherEnd[sender] = at
      if (n === 0) run.otherEnd[at] = sender
    }
  }
  appendAdded(Infinity)
}

function readContent(run, from, at, second) {
  run.place[at] = from.text(run.names)
  run.kind[at] = from.text(run.names)
  run.text[at] = from.text(run.texts)
  run.form[at] = from.number()
  if (run.form[at] === OWN_ROW) {
    run.words[at] = from.text(run.texts)
    run.location[at] = from.text(run.texts)
  }
  const reach = from.number()
  if (reach === 2) run.end[at] = endOf(second + from.number(), run.part[at] + from.number())
  if (reach === 1) run.end[at] = LOST
  if (reach > 0) run.peer[at] = from.text(run.names)
}

/** Call this after all events of the file are read, because their texts are numbered in the order of the file. */
function nameAdded(run, at, { place, kind, text, location }) {
  run.place[at] = run.names.intern(place)
  run.kind[at] = run.names.intern(kind)
  run.text[at] = run.texts.add(text)
  run.form[at] = OWN_ROW
  run.words[at] = run.texts.add(text.slice(0, text.length - location.length))
  run.location[at] = run.texts.add(location)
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

/** Returns the event that receives a packet. For a delay, or a packet that no event receives, it is the first event after its end. */
function arrival(run, sent) {
  return run.otherEnd[sent] !== NONE ? run.otherEnd[sent] : Math.max(sent + 1, firstWhere(run, at => run.time[at] >= run.end[sent]))
}

/** Returns the rows that remain when some kinds and nodes are hidden, and for each event the number of rows before it. */
function rowsOf(run, hidden, revealed, isWanted) {
  const kinds = run.names.which(kind => !hidden.has(kind))
  const places = Uint8Array.from(run.places, place => hidden.has('node ' + place.node) ? 0 : 1)
  const rows = new Int32Array(run.size), before = new Int32Array(run.size + 1), isRevealed = new Uint8Array(run.size)
  revealed.forEach(at => isRevealed[at] = 1)
  let count = 0
  for (let at = 0; at < run.size; at++) {
    before[at] = count
    const isShown = kinds[run.kind[at]] && places[run.place[at]] && isWanted(at) && !(kinds[run.kind[at + 1]] && isSaidAgain(run, at))
    if (isShown || isRevealed[at]) rows[count++] = at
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
