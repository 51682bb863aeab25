// Joins the page: how long the start takes, and the way to another event, each time the least of some. The yardstick is as slow as the machine.
async function least(action) {
  let least = Infinity
  for (let i = 0; i < 7; i++) {
    const begin = performance.now()
    await action(i)
    least = Math.min(least, performance.now() - begin)
  }
  return least
}

function multiply() {
  let product = 1
  for (let i = 0; i < 1e8; i++) product = Math.imul(product, 31) + i | 0
  return product
}

const yardstick = await least(multiply), loading = await least(load), moving = await least(i => choose(run.size * i / 8 | 0))
document.body.appendChild(html('pre', '', [`events: ${run.size}`, loading / yardstick, moving / yardstick].join('\n'))).id = 'result'
