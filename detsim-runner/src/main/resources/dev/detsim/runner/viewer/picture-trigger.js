// The minimal trigger: the faults and delays that dev.detsim.runner.viewer.TraceViewer has added to the page, matched with events of this run.

/** Returns the numbers of the matching events in the order of the run. Each event matches at most once. */
function findTrigger(run) {
  const wanted = JSON.parse([...document.querySelectorAll('script.trigger')].at(-1)?.textContent ?? '[]'), found = new Set()
  for (const event of wanted) {
    const at = bestMatch(run, event, found)
    if (at !== undefined) found.add(at)
  }
  return [...found].sort((a, b) => a - b)
}

function bestMatch(run, event, taken) {
  const isKind = run.names.which(name => name === event.kind)
  let best, bestLikeness = 0, bestDistance
  for (let at = 0; at < run.size; at++) {
    if (!isKind[run.kind[at]] || taken.has(at)) continue
    const score = likeness(run, at, event), distance = Math.abs(run.time[at] - event.time)
    if (score > bestLikeness || score > 0 && score === bestLikeness && distance < bestDistance) [best, bestLikeness, bestDistance] = [at, score, distance]
  }
  return best
}

/** Returns 0 if the events cannot be the same. A fault may be recorded with whichever thread of its node was running. */
function likeness(run, at, event) {
  const { node, name } = placeOf(run, at), isSameText = textOf(run, at) === event.text
  if (name !== event.place) return node === event.node && isSameText && event.kind !== 'HOLD_UP' ? 4 : 0
  return isSameText ? 4 : event.location && locationOf(run, at) === event.location ? 2 : 1
}

/** Selects an event of the trigger, and shows it near the top so that its consequences are visible. */
function goToTrigger(at) {
  if (at === undefined) return
  choose(at)
  scrollToRow(Math.round(rowOf(at) - page() * .25))
}

const nextTrigger = () => goToTrigger(run.trigger.find(at => at > chosen) ?? run.trigger[0])

/** Shows the decisive moments and the causal chain. Their steps link to the events. */
function tellStory() {
  const lines = JSON.parse([...document.querySelectorAll('script.story')].at(-1)?.textContent ?? '[]')
  byId('story-text').replaceChildren(...linked(visible(lines.join('\n'), /\n/)))
  byId('story').hidden = !lines.length
}

function tellTrigger() {
  tellStory()
  const links = run.trigger.map(at => {
    const place = placeOf(run, at).name, item = html('li', '')
    const link = item.appendChild(html('a', '', `${seconds(run, at)} s  ${visible(`${place} ${textOf(run, at).split('\n', 2).join(' ')}`.trim())}`))
    link.href = '#step=' + run.step[at]
    link.onclick = event => {
      event.preventDefault()
      goToTrigger(at)
    }
    return item
  })
  byId('trigger-events').replaceChildren(...links)
  byId('trigger').hidden = byId('to-trigger').hidden = !links.length
  byId('to-failure').hidden = run.failure === undefined
}
