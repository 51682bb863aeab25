// Words for events. What the program under test has printed is text to anybody who asks here, and never markup.
const KINDS = {
  FAILURE: ['failure', 'the test failed'],
  FAULT: ['fault', 'a network or disk fault began or ended'],
  PROCESS: ['process', 'a process started, exited, or was killed, paused or resumed'],
  SYMPTOM: ['symptom', 'the first occurrence of a warning, an exception, an exit or a blocked lock'],
  OUTPUT: ['output', 'a node printed or logged a line'],
  CLIENT: ['client', 'a client of a workload invoked an operation, or learned its outcome'],
  MESSAGE: ['message', 'a node sent or received a message, such as an HTTP request'],
  WIRE: ['wire', 'a node sent or received a command, a statement or their result'],
  NETWORK: ['network', 'a connection was opened or failed, bytes arrived, or a packet was lost'],
  PACKET: ['packet', 'a packet with data was sent, or a packet was lost'],
  [ACK]: ['ack', 'a packet without data was sent: an acknowledgment, or the start or end of a connection'],
  DISK: ['disk', 'a file was changed, fsynced or locked'],
  HOLD_UP: ['delay', 'a delay was injected into a thread'],
  ACCESS: ['access', 'a read or write of shared state in the causal chain'],
  LINK: ['cause', 'a wakeup, an exception or a read after a restart in the causal chain'],
  WRITE: ['write', 'a watched field was written'],
  WAKE_UP: ['wakeup', 'a thread had a spurious wakeup'],
  TIMEOUT: ['timeout', 'a network call timed out'],
  STEP: ['switch', 'a context switch: another thread started or resumed'],
}
const kindName = kind => KINDS[kind]?.[0] ?? kind.toLowerCase().replaceAll('_', ' ')

/** Exact to the nanosecond, also where a number of nanoseconds would not be. */
function seconds(run, at) {
  return Math.round((run.time[at] - run.part[at]) / 1e9) + '.' + String(run.part[at]).padStart(9, '0')
}

function duration(nanos) {
  const [size, unit] = nanos >= 1e9 ? [1e9, 's'] : nanos >= 1e6 ? [1e6, 'ms'] : nanos >= 1e3 ? [1e3, 'µs'] : [1, 'ns']
  return `${+(nanos / size).toPrecision(3)} ${unit}`
}

/** Control characters by their numbers, such as \u001b, also those that turn the direction of what follows. */
function visible(text, except = /[]/) {
  return text.replace(/[\0-\x1f\x7f-\x9f\u200e\u200f\u2028-\u202e\u2066-\u2069]/g,
    c => except.test(c) ? c : '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'))
}

/** Node and thread; if they are too long, the node without its domain, and then the end of the thread's name, which has its number. */
function fittedPlace({ name, node, thread }, room) {
  const short = name.length <= room || !thread ? name : node.split('.')[0] + '/' + thread
  const left = room - 2 - short.indexOf('/')
  return visible(short.length <= room ? short : left > 3 ? short.slice(0, room - left - 1) + '…' + short.slice(-left) : short.slice(0, room - 1) + '…')
}

/** Returns one line of about {@code room} letters. If the text is too long, its source location keeps only the file and the line. */
function fitted(text, location, room) {
  const lines = text.split(/\r?\n/)
  let what = visible(lines[0], /\t/)
  if (lines.length > 1) what += `  (+ ${lines.length - 1} ${lines.length > 2 ? 'lines' : 'line'})`
  if (what.length + location.length > room) what = what.replace(/\b(java|javax|jdk|sun)\.([a-z]\w*\.)*(?=[A-Z])/g, '')
  const where = what.length + location.length > room ? location.replace(/^ at [^(]*\(([^()]+:\d+)\).*/, ' at $1') : location
  const left = Math.max(Math.min(24, room >> 1), room - where.length - 1)
  return (where && what.length > left + 1 ? what.slice(0, left) + '…' : what) + visible(where)
}
