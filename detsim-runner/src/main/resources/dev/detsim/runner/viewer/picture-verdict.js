// The top of the page: what failed, and which kinds of events and nodes are shown.

/** Steps and times in a text lead to their events. Histories have times of the day, which begins with the run. */
const PLACES = /\bstep ([\d,]*\d)|\b([\d,]*\d\.\d+) s\b|\b(\d\d):(\d\d):(\d\d\.\d{3})\b/g

function linked(text) {
  const parts = []
  let end = 0
  for (const found of text.matchAll(PLACES)) {
    const [words, step, time, hours, minutes, rest] = found
    parts.push(text.slice(end, found.index), link(words, step ?? (time ?? hours * 3600 + minutes * 60 + +rest) + ' s'))
    end = found.index + words.length
  }
  return [...parts, text.slice(end)]
}

function link(words, where) {
  const link = html('a', '', words), plain = where.replaceAll(',', '')
  link.href = plain.endsWith(' s') ? '#time=' + plain.slice(0, -2) : '#step=' + plain
  link.onclick = event => {
    event.preventDefault()
    go(where)
  }
  return link
}

function tellVerdict() {
  const { seed, failure } = run, verdict = byId('verdict'), test = visible(run.test.replace(/^(\w+\.)+(?=[A-Z]\w*\.)/, ''))
  const who = test ? `${test} with seed ${seed}` : `Seed ${seed}`
  document.title = `${test ? test + ', ' : ''}seed ${seed}: ${failure === undefined ? 'passed' : 'failed at step ' + run.step[failure]}`
  verdict.classList.toggle('failed', failure !== undefined)
  if (failure === undefined) {
    verdict.replaceChildren(`${who}: this run passed.`)
    return
  }
  const [first, ...rest] = visible(textOf(run, failure), /[\n\t]/).trim().split('\n')
  const place = html('a', '', `${who} failed at step ${run.step[failure].toLocaleString('en')}, ${seconds(run, failure)} s`)
  place.href = '#failure'
  place.onclick = () => choose(failure)
  verdict.replaceChildren(place, ' ', html('strong', '', first))
  byId('why').replaceChildren(...linked(rest.join('\n').replace(/^\n+/, '')))
}

/** The kinds of events below the level of a protocol. */
const LOW_LEVEL = ['WIRE', 'NETWORK', 'PACKET', 'DISK', 'OUTPUT', 'ACCESS', 'STEP']

/**
 * A run with commands, statements, requests or a workload opens at that level. Any other run opens without acknowledgments, and without
 * context switches if several nodes take part.
 */
function hideNoise() {
  const kinds = new Set(Array.from(new Set(run.kind), kind => run.names.get(kind)))
  const isRequest = run.texts.which(text => /^sends [A-Z]+ \S+ HTTP\//.test(text))
  hidden.add(ACK)
  if (kinds.has('CLIENT') || [...kinds].some(isOfServer) || isRequest.includes(1)) LOW_LEVEL.forEach(kind => hidden.add(kind))
  if (new Set(run.places.filter(place => place.thread).map(place => place.node)).size > 2) hidden.add('STEP')
}

const isOfServer = kind => kind === 'COMMAND' || kind === 'STATEMENT'

/** Gives their own kind to the messages from and to a server that reports its commands or statements, because they repeat those. */
function separateWireMessages() {
  const isReported = run.names.which(isOfServer), isMessage = run.names.which(kind => kind === 'MESSAGE'), servers = new Set()
  run.kind.forEach((kind, at) => isReported[kind] && servers.add(placeOf(run, at).node))
  if (!servers.size) return
  const wire = run.names.add('WIRE')
  run.kind.forEach((kind, at) => {
    if (isMessage[kind] && (servers.has(placeOf(run, at).node) || servers.has(textOf(run, at).split(' ').at(-1)))) run.kind[at] = wire
  })
}

function addSwitch(to, key, name, count, about) {
  const label = html('label', ''), box = html('input', '')
  box.type = 'checkbox'
  box.value = key
  box.checked = !hidden.has(key)
  box.onchange = () => {
    box.checked ? hidden.delete(key) : hidden.add(key)
    show()
  }
  label.title = about + '; double-click to show only these'
  label.ondblclick = () => check(byId(to), one => one === box)
  label.append(box, name, ' ', html('small', '', count.toLocaleString('en')))
  byId(to).append(label)
}

/** Shows those whose boxes are wanted, and no others. */
function check(switches, isWanted) {
  for (const box of switches.querySelectorAll('input')) {
    box.checked = isWanted(box)
    box.checked ? hidden.delete(box.value) : hidden.add(box.value)
  }
  show()
}

function addSwitches() {
  const kinds = new Uint32Array(run.names.count), places = new Uint32Array(run.places.length), nodes = new Map()
  for (let at = 0; at < run.size; at++) {
    kinds[run.kind[at]]++
    places[run.place[at]]++
  }
  places.forEach((count, i) => nodes.set(run.places[i].node, (nodes.get(run.places[i].node) ?? 0) + count))
  const counts = new Map([...kinds].map((count, i) => [count && run.names.get(i), count]))
  for (const kind of new Set([...Object.keys(KINDS), ...counts.keys()])) {
    if (counts.get(kind) && kind !== 'FAILURE') addSwitch('kinds', kind, kindName(kind), counts.get(kind), KINDS[kind]?.[1] ?? kindName(kind))
  }
  for (const node of run.nodes) addSwitch('nodes', 'node ' + node, node, nodes.get(node) ?? 0, 'events of this node')
}

/** All switches on, or all off if they are. */
function checkAll(switches) {
  const isAll = [...switches.querySelectorAll('input')].every(box => box.checked)
  check(switches, () => !isAll)
}
