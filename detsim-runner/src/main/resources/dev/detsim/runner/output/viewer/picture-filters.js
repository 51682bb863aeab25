// The checkboxes that show and hide kinds of events and nodes.

/** The kinds of events below the level of a protocol. */
const LOW_LEVEL = ['WIRE', 'NETWORK', 'PACKET', 'DISK', 'OUTPUT', 'STEP']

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

function addSwitch(to, key, name, events, about) {
  const label = html('label', ''), box = html('input', '')
  box.type = 'checkbox'
  box.value = key
  box.checked = !hidden.has(key)
  box.onchange = () => {
    box.checked ? hidden.delete(key) : hidden.add(key)
    filter()
  }
  label.title = `${count(events, 'event')}: ${about}; double-click to show only these`
  label.ondblclick = () => check(byId(to), one => one === box)
  label.append(box, visible(name))
  byId(to).append(label)
}

/** Shows those whose boxes are wanted, and no others. */
function check(switches, isWanted) {
  for (const box of switches.querySelectorAll('input')) {
    box.checked = isWanted(box)
    box.checked ? hidden.delete(box.value) : hidden.add(box.value)
  }
  filter()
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
  run.longestKind = Math.min(9, Math.max(4, ...[...counts.keys()].map(kind => kind ? kindName(kind).length : 0)))
  for (const node of run.nodes) addSwitch('nodes', 'node ' + node, node, nodes.get(node) ?? 0, 'those of this node')
}

/** All switches on, or all off if they are. */
function checkAll(switches) {
  const isAll = [...switches.querySelectorAll('input')].every(box => box.checked)
  check(switches, () => !isAll)
}
