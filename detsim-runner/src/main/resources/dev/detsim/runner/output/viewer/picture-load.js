// Loads the trace that dev.detsim.runner.output.viewer.PackedBytes has embedded in the page, and starts the viewer.

/** Returns the decompressed trace. Throws if the data are truncated or fail the zlib checksum. */
async function decompress() {
  const base64 = atob(byId('packed').textContent), compressed = new Uint8Array(base64.length)
  for (let i = 0; i < compressed.length; i++) compressed[i] = base64.charCodeAt(i)
  const source = new ReadableStream({
    start(controller) {
      controller.enqueue(compressed)
      controller.close()
    },
  })
  const reader = source.pipeThrough(new DecompressionStream('deflate')).getReader(), chunks = []
  for (let next = await reader.read(); !next.done; next = await reader.read()) chunks.push(next.value)
  return concatenate(chunks)
}

function concatenate(chunks) {
  const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0))
  let offset = 0
  for (const chunk of chunks) {
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}

function showError(explanation) {
  byId('verdict').classList.add('failed')
  byId('verdict').textContent = 'Cannot show this trace. ' + explanation
}

async function load() {
  if (typeof DecompressionStream === 'undefined') {
    return showError('This browser has no DecompressionStream. Use a browser from 2024 or later.')
  }
  let bytes
  try {
    bytes = await decompress()
  } catch (problem) {
    return showError(`The file is incomplete or damaged. Replay the seed to write it again. (${problem})`)
  }
  try {
    start(bytes)
  } catch (problem) {
    showError(`The viewer failed to start. It needs a browser from 2024 or later. (${problem})`)
    throw problem
  }
}

// A module script runs after the whole page has been parsed.
await load()
