// The ways to find an event: by its text, its step or time, its kind, or as the other end of a packet.
const UNITS = { ns: 1, us: 1e3, µs: 1e3, μs: 1e3, ms: 1e6, s: 1e9, m: 6e10, min: 6e10, h: 36e11 }
const NUMBER = /\d{1,3}(?:,\d{3})+|\d+/.source
const STEP = RegExp(`^(?:step\\s*)?(${NUMBER})$`), TIME = RegExp(`^((?:${NUMBER})(?:\\.\\d*)?|\\.\\d+)\\s*(${Object.keys(UNITS).join('|')})?$`)
const CLOCK = /^(\d+):([0-5]\d):([0-5]\d(?:\.\d+)?)$/
/** The two events of the last jump to the other end, so that the next jump returns. */
let lastJump = {}

/** Returns the next event in a direction for which a condition holds, whether or not it is shown. */
function next(way, isWanted, wraps) {
  const from = chosen ?? (view.rows[Math.floor(top)] ?? 0) - way
  for (let i = 1; i <= run.size; i++) {
    const at = from + way * i
    if (!wraps && (at < 0 || at >= run.size)) return undefined
    if (isWanted((at + run.size) % run.size)) return (at + run.size) % run.size
  }
}

function nextChange(way) {
  const isChange = run.names.which(kind => ['FAULT', 'PROCESS', 'FAILURE'].includes(kind)), at = next(way, at => isChange[run.kind[at]], false)
  if (at === undefined) refuse(`There is no ${way > 0 ? 'later' : 'earlier'} fault or process event.`)
  choose(at)
}

function search() {
  const words = byId('search').value.toLowerCase(), has = text => text.toLowerCase().includes(words)
  const texts = words && run.texts.which(has), places = words && Uint8Array.from(run.places, place => has(place.name) ? 1 : 0)
  isFound = words ? at => texts[run.text[at]] + places[run.place[at]] + (run.form[at] === OWN_ROW && texts[run.words[at]]) > 0 : undefined
  if (byId('only-found').checked) return filter()
  draw()
  tellMatches()
}

function tellMatches() {
  if (!isFound) return hint('')
  let all = 0, shown = 0, position = 0
  for (let at = 0; at < run.size; at++) {
    if (!isFound(at)) continue
    all++
    shown += isShown(at)
    if (at === chosen) position = all
  }
  if (!all) return refuse(`No event contains [${byId('search').value}].`)
  hint((position ? `Match ${position.toLocaleString('en')} of ${all.toLocaleString('en')}` : count(all, 'match', 'matches'))
    + (shown < all ? `, ${(all - shown).toLocaleString('en')} hidden by the filters` : '') + (position ? '' : '. Enter goes to the next.'))
}

function nextMatch(way) {
  if (!isFound) return refuse('There is nothing to find yet. Press / and type a text.')
  choose(next(way, isFound, true))
  tellMatches()
}

/** Returns the column and the value that a text names; undefined if it is no step and no time. The day of a clock time begins with the run. */
function parsePosition(text) {
  const words = text.trim().toLowerCase(), step = STEP.exec(words), time = TIME.exec(words), clock = CLOCK.exec(words)
  const number = digits => +digits.replaceAll(',', '')
  if (step) return { column: run.step, value: number(step[1]) }
  if (time) return { column: run.time, value: Math.round(number(time[1]) * UNITS[time[2] ?? 's']) }
  if (clock) return { column: run.time, value: Math.round((clock[1] * 3600 + clock[2] * 60 + +clock[3]) * 1e9) }
}

/** Goes to a step or a time, and returns whether the text is one. Among the events there, it prefers one that is shown. */
function go(text) {
  const { column, value } = parsePosition(text) ?? {}, last = run.size - 1
  if (!column) refuse(`[${text}] is no step or time. Type a step such as 83, or a time such as 212 ms or 5.25 s.`)
  else if (last < 0) refuse('This run has no events.')
  else if (value > column[last]) {
    choose(last)
    refuse(`The run ends before [${text}], at step ${run.step[last].toLocaleString('en')} and ${seconds(run, last)} s.`)
  } else {
    const first = firstWhere(run, at => column[at] >= value), shown = view.rows[rowOf(first)]
    choose(shown === undefined || column[first] === value && column[shown] !== value ? first : shown)
    if (column === run.step && column[first] !== value) hint(`Step ${value.toLocaleString('en')} has no event. This is the next one that is shown.`)
  }
  return column !== undefined
}

/** Goes from a packet or a message to the event that receives it, and back. */
function goToOtherEnd() {
  if (chosen === undefined) return refuse('Select a packet or a message first.')
  const other = lastJump.to === chosen ? lastJump.from : run.otherEnd[chosen], kind = kindOf(run, chosen)
  if (other !== NONE) {
    lastJump = { from: chosen, to: other }
    choose(other)
  } else if (run.end[chosen] === LOST || run.form[chosen] === LOSS_NOTICE) refuse('This packet was lost, so it has no other end.')
  else if (kind === 'PACKET' || kind === ACK) refuse(`No event of ${run.names.get(run.peer[chosen]) || 'any node'} receives this packet.`)
  else if (kind === 'MESSAGE' || kind === 'WIRE') refuse('The page has no event for the other end of this message.')
  else refuse('This event has no other end. Select a packet or a message.')
}

/** Selects an event of the trigger, and shows it near the top so that its consequences are visible. */
function nextTrigger() {
  if (!run.trigger.length) return refuse('This page has no minimal trigger.')
  choose(run.trigger.find(at => at > chosen) ?? run.trigger[0])
  scrollToRow(Math.round(rowOf(chosen) - page() * .25))
}

const goToFailure = () => run.failure === undefined ? refuse('This run passed.') : choose(run.failure)

/** Goes to the event that the address names, such as #step=447 or #time=0.75, or else to the minimal trigger or the failure. */
function goToAddress() {
  const [, what, where] = /^#(step|time|event)=(.+)$/.exec(location.hash.replaceAll('%20', ' ')) ?? []
  if (what === 'event' && /^\d+$/.test(where) && +where < run.size) return choose(+where)
  if (what && what !== 'event') return go(what === 'time' && /^[\d,]+$/.test(where) ? where + ' s' : where)
  if (run.trigger.length && location.hash !== '#failure') nextTrigger()
  else choose(run.failure)
  if (location.hash && location.hash !== '#failure') refuse(`[${location.hash}] names no event. Use #step=447 or #time=0.75.`)
}
