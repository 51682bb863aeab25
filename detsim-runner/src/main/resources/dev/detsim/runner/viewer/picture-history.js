// The history of a workload, with one lane for each client. Events keep their order but not their distances, so overlaps are easy to see.
const HISTORY_COLUMN = 64, HISTORY_LANE = 22
const OUTCOMES = { INVOKED: 'no answer', OK: 'succeeded', FAILED: 'had no effect', UNKNOWN: 'unknown outcome' }

/** Gives each operation and fault its lane and its columns. Every event that begins or ends one of them has a column. */
function historyBars(run) {
  const operations = run.operations.map(one => ({
    ...one, lane: one.client, from: shifted(run, one.from), to: shifted(run, one.to),
    className: one.stage + (one.isAnomalous ? ' anomaly' : ''), title: `${one.client}: ${one.text} (${OUTCOMES[one.stage]})`,
  }))
  const faults = run.spans.filter(span => span.state !== 'CUT' && span.words !== 'not started' && span.to > operations[0].from)
    .map(span => ({ ...span, lane: span.node || 'faults', text: span.words, title: span.words, className: 'fault' }))
  const bars = [...operations.sort((a, b) => a.client.localeCompare(b.client, 'en', { numeric: true })), ...faults]
  const columns = new Map([...new Set(bars.flatMap(bar => [bar.from, bar.to]))].sort((a, b) => a - b).map((at, i) => [at, i]))
  const column = Math.min(HISTORY_COLUMN, HIGHEST / columns.size)
  return bars.map(bar => ({ ...bar, left: columns.get(bar.from) * column, right: (columns.get(bar.to) + .9) * column }))
}

function historyBar(bar, lane) {
  const button = html('button', 'operation ' + bar.className, visible(bar.text))
  button.title = visible(bar.title)
  button.style.cssText = `left: ${bar.left}px; width: ${bar.right - bar.left}px; top: ${lane * HISTORY_LANE}px`
  button.onclick = () => choose(bar.stage === 'INVOKED' || !bar.stage ? bar.from : bar.to)
  return button
}

/** Shows the history if the run has one, and scrolls to the last operation of its anomaly. Only the bars in view are elements. */
function tellHistory() {
  if (!run.operations.length) return
  const bars = historyBars(run), lanes = [...new Set(bars.map(bar => bar.lane))], frame = byId('history-frame'), content = byId('history-bars')
  const anomalous = bars.filter(bar => bar.isAnomalous).sort((a, b) => a.left - b.left)
  const drawBars = () => content.replaceChildren(...bars.filter(bar => bar.right > frame.scrollLeft && bar.left < frame.scrollLeft + frame.clientWidth)
    .map(bar => historyBar(bar, lanes.indexOf(bar.lane))))
  let current = anomalous.length - 1
  const showAnomaly = () => {
    if (anomalous.length) frame.scrollLeft = anomalous[current].right - frame.clientWidth * .8
    drawBars()
  }
  byId('history').hidden = false
  byId('history-lanes').replaceChildren(...lanes.map(lane => html('div', '', visible(lane))))
  content.style.cssText = `width: ${bars.reduce((most, bar) => Math.max(most, bar.right), 0)}px; height: ${lanes.length * HISTORY_LANE}px`
  frame.onscroll = drawBars
  new ResizeObserver(drawBars).observe(frame)
  byId('to-anomaly').hidden = !anomalous.length
  byId('to-anomaly').onclick = event => {
    event.preventDefault()
    current = (current + 1) % anomalous.length
    showAnomaly()
  }
  showAnomaly()
}
