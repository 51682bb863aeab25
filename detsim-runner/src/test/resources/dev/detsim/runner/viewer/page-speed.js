// Joins the page: how long the start takes, and the way to another event, each time the least of some. The yardstick is as slow as the machine.
function least(action) {
  let least = Infinity
  for (let i = 0; i < 7; i++) {
    const begin = performance.now()
    action(i)
    least = Math.min(least, performance.now() - begin)
  }
  return least
}

function multiply() {
  let product = 1
  for (let i = 0; i < 1e8; i++) product = Math.imul(product, 31) + i | 0
  return product
}

document.addEventListener('DOMContentLoaded', () => {
  const yardstick = least(multiply), result = html('pre', '')
  result.id = 'result'
  result.textContent = [`events: ${run.size}`, least(start) / yardstick, least(i => choose(run.size * i / 8 | 0)) / yardstick].join('\n')
  document.body.append(result)
})
