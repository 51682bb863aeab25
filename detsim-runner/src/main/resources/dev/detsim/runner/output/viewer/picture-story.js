// The header and the tab "Cause": what failed, and the findings that dev.detsim.runner.output.viewer.TraceViewer has added to the page.

/** Steps and times in a text. Histories have times of the day, which begins with the run. */
const POSITIONS = /\bstep [\d,]*\d|\b[\d,]*\d\.\d+ s\b|\b\d\d:\d\d:\d\d\.\d{3}\b/g

const findings = name => [...document.querySelectorAll('script.' + name)].map(script => JSON.parse(script.textContent))
const readStory = () => findings('story').at(-1) ?? { sections: [], added: [], trigger: [] }

/** Returns what a report says about this run. A build offers its other failures to the page of detsim.events, too. */
function readFailure() {
  const ofSeed = findings('failure').map(({ failure, similarTrigger }) => ({ ...failure, similarTrigger }))
    .filter(failure => failure.seed === run.seed && run.failed)
  return ofSeed.findLast(failure => failure.test === run.test) ?? ofSeed.at(-1)
}

const atOfLink = link => link < 0 ? run.atOfAdded[~link] : run.atOf[link]

/** Returns the events of the minimal trigger, in the order of the run. Each event matches at most one of another run. */
function findTrigger(story, failure) {
  const found = new Set(story.trigger.map(atOfLink))
  for (const event of failure?.similarTrigger ?? []) found.add(bestMatch(event, found))
  return [...found].filter(at => at !== undefined).sort((a, b) => a - b)
}

function bestMatch(event, taken) {
  const isKind = run.names.which(name => name === event.kind), time = event.second * 1e9 + event.nanos
  let best, bestLikeness = 0, bestDistance
  for (let at = 0; at < run.size; at++) {
    if (!isKind[run.kind[at]] || taken.has(at)) continue
    const score = likeness(at, event), distance = Math.abs(run.time[at] - time)
    if (score > bestLikeness || score > 0 && score === bestLikeness && distance < bestDistance) [best, bestLikeness, bestDistance] = [at, score, distance]
  }
  return best
}

/** Returns 0 if the events cannot be the same. A fault may be recorded with whichever thread of its node was running. */
function likeness(at, event) {
  const { node, name } = placeOf(run, at), isSameText = textOf(run, at) === event.text
  if (name !== event.place) return node === event.node && isSameText && event.kind !== 'HOLD_UP' ? 4 : 0
  return isSameText ? 4 : event.location && locationOf(run, at) === event.location ? 2 : 1
}

/** Returns a link that can also be copied, or opened in another tab. */
function link(text, address, action) {
  const link = html('a', '', text)
  link.href = address
  link.onclick = event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return
    event.preventDefault()
    action()
  }
  return link
}

function eventLink(at, text, followsGap) {
  const line = link('', '#event=' + at, () => choose(at))
  line.className = followsGap ? 'event gap' : 'event'
  line.title = followsGap ? 'events before this one are left out' : ''
  line.dataset.event = at
  line.append(html('u', '', 'step ' + run.step[at].toLocaleString('en')), ' ',
    html('b', '', visible(placeOf(run, at).name + ' ').trimStart()), visible(text, /\n/))
  return line
}

/** Returns the parts of a text, in which steps and times are links. */
function linked(text) {
  const parts = []
  let end = 0
  for (const { 0: words, index } of text.matchAll(POSITIONS)) {
    const address = words.startsWith('step') ? '#step=' + words.slice(5) : '#time=' + words.replace(' s', '')
    parts.push(text.slice(end, index), link(words, address, () => go(words)))
    end = index + words.length
  }
  return [...parts, text.slice(end)]
}

/** Returns a paragraph whose lines wrap with a hanging indent. In the text of a report, each unindented line begins with a heading. */
function paragraph(text, isReport = true) {
  const paragraph = html('p', '')
  visible(text, /[\n\t]/).split('\n').forEach((words, i) => {
    const heading = (i === 0 || isReport) && /^\S.*?:(?=\s|$)/.exec(words)?.[0] || '', line = paragraph.appendChild(html('span', 'line'))
    line.style.marginLeft = Math.min(3, /^\s*/.exec(words)[0].length / 2) + 'ch'
    line.append(html('b', '', heading), ...linked(words.trimStart().slice(heading.length) || ' '))
  })
  return paragraph
}

function tellVerdict(failure) {
  const { seed } = run, verdict = byId('verdict'), test = visible(run.test.replace(/^(\w+\.)+(?=[A-Z]\w*\.)/, ''))
  const who = test ? `${test} with seed ${seed}` : `Seed ${seed}`
  document.title = `${test ? test + ', ' : ''}seed ${seed}: ${run.failed ? 'failed at step ' + run.step[run.failure] : 'passed'}`
  verdict.classList.toggle('failed', run.failure !== undefined)
  if (!run.failed) return verdict.replaceChildren(`${who}: this run passed.`)
  const [first, ...rest] = run.failed.what.trim().split('\n')
  verdict.replaceChildren(link(`${who} failed at step ${run.step[run.failure].toLocaleString('en')}`, '#failure', goToFailure), ' ',
    html('strong', '', visible(failure?.headline ?? first)))
  const frame = failure?.ownFrame ?? rest.findLast(line => line.startsWith('    at '))?.slice(7) ?? ''
  byId('frame').textContent = frame && 'at ' + visible(frame.replace(/^\S*\/|^(\w+\.)+(?=[A-Z][\w$]*\.)/, ''))
  byId('frame').title = visible(frame)
  byId('command').value = failure?.command ?? ''
  byId('reproduce').hidden = !failure
  byId('origin').hidden = !frame && !failure
}

async function copyCommand() {
  byId('command').select()
  const isCopied = await navigator.clipboard?.writeText(byId('command').value).then(() => true, () => false) || document.execCommand('copy')
  isCopied ? hint('The command is in the clipboard.') : refuse('The browser does not allow copying. Press Ctrl+C.')
}

/** Fills the tab, and returns whether it has any content. */
function tellStory(story, failure) {
  const tab = byId('story'), hasFrames = failure?.frames.length > 0
  const message = run.failed?.what.trim().split('\n').slice(1).filter(line => !hasFrames || !line.startsWith('    at ')) ?? []
  const details = [...failure?.frames.length > 1 ? failure.frames : [], ...message].join('\n').replace(/^\n+/, '').trimEnd()
  if (failure?.advice) tab.append(paragraph('To reproduce:' + failure.advice))
  if (run.trigger.length) {
    const trigger = tab.appendChild(html('div', ''))
    trigger.id = 'trigger'
    trigger.append(paragraph('Minimal trigger:'), ...run.trigger.map(at => eventLink(at, textOf(run, at).split('\n', 2).join(' '))))
  }
  for (const { text, links } of story.sections) {
    tab.append(paragraph(text), ...links.map(({ event, text, followsGap }) => eventLink(atOfLink(event), text, followsGap)))
  }
  if (details) tab.append(paragraph('Failure:\n' + details, false))
  return tab.hasChildNodes()
}
