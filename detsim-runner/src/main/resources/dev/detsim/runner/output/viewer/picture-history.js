// The history of a workload, with one lane for each client. Events keep their order but not their distances, so overlaps are easy to see.
const HISTORY_ROW = 18, NARROWEST_LANE = 70
const OUTCOMES = { INVOKED: 'no answer', OK: 'succeeded', FAILED: 'had no effect', UNKNOWN: 'unknown outcome' }

/** Returns the bars of the operations and faults. Every event that begins or ends one of them has a row. */
function historyBars() {
  const operations = run.operations.map(one => ({
    ...one, lane: one.client, from: run.atOf[one.from], to: run.atOf[one.to], event: run.atOf[one.stage === 'INVOKED' ? one.from : one.to],
    className: one.stage + (one.isAnomalous ? ' anomaly' : ''), title: `${one.client}: ${one.text} (${OUTCOMES[one.stage]})`,
  }))
  const faults = run.spans.filter(span => span.state !== 'CUT' && span.words !== 'not started' && span.to > operations[0].from)
    .map(span => ({ ...span, lane: span.node || (span.bar ? 'faults ' + (span.bar + 1) : 'faults'), event: span.from, text: span.words, title: span.words, className: 'fault' }))
  const bars = [...operations.sort((a, b) => a.client.localeCompare(b.client, 'en', { numeric: true })), ...faults]
  const rows = new Map([...new Set(bars.flatMap(bar => [bar.from, bar.to]))].sort((a, b) => a - b).map((at, i) => [at, i]))
  const row = Math.min(HISTORY_ROW, HIGHEST / rows.size)
  return bars.map(bar => ({ ...bar, top: rows.get(bar.from) * row, bottom: (rows.get(bar.to) + .9) * row }))
}

function historyBar(bar, lane) {
  const button = html('button', 'operation ' + bar.className)
  button.append(html('span', '', visible(bar.text)))
  button.title = visible(bar.title)
  button.dataset.event = bar.event
  button.style.cssText = `top: ${bar.top}px; height: ${bar.bottom - bar.top}px; --column: ${lane}`
  button.onclick = () => choose(bar.event)
  return button
}

/** Only the bars near the visible part are elements. Those that stay are not replaced, so they keep the focus. */
function drawBars(bars, lanes) {
  const { scrollTop, clientHeight, clientWidth } = byId('history')
  byId('history').style.setProperty('--lane-width', Math.max(NARROWEST_LANE, Math.floor(clientWidth / lanes.length)) + 'px')
  for (const bar of bars) {
    const isNear = bar.bottom > scrollTop - clientHeight && bar.top < scrollTop + 2 * clientHeight
    if (isNear) bar.element ??= byId('history-bars').appendChild(historyBar(bar, lanes.indexOf(bar.lane)))
    else if (bar.element) bar.element = bar.element.remove()
    bar.element?.classList.toggle('chosen', bar.event === chosen)
  }
}

/** Fills the tab, and returns whether the run has a history. The tab opens at the last operation of an anomaly. */
function tellHistory() {
  if (!run.operations.length) return false
  const bars = historyBars(), lanes = [...new Set(bars.map(bar => bar.lane))], tab = byId('history')
  const anomalous = bars.filter(bar => bar.isAnomalous).sort((a, b) => a.event - b.event)
  const scrollTo = bar => {
    drawBars(bars, lanes)
    tab.scrollTo(lanes.indexOf(bar.lane) * NARROWEST_LANE - tab.clientWidth / 2, bar.bottom - tab.clientHeight * .7)
    drawBars(bars, lanes)
  }
  byId('history-lanes').replaceChildren(...lanes.map(lane => Object.assign(html('b', '', visible(lane)), { title: visible(lane) })))
  byId('history-bars').style.height = bars.reduce((most, bar) => Math.max(most, bar.bottom), 0) + 'px'
  let opening = anomalous.at(-1)
  tab.onscroll = () => drawBars(bars, lanes)
  new ResizeObserver(() => {
    if (opening && tab.clientHeight) opening = scrollTo(opening)
    drawBars(bars, lanes)
  }).observe(tab)
  byId('to-anomaly').hidden = !anomalous.length
  byId('to-anomaly').onclick = () => {
    const bar = anomalous.find(bar => bar.event > chosen) ?? anomalous[0]
    opening = undefined
    showTab('history')
    scrollTo(bar)
    choose(bar.event)
  }
  return true
}
