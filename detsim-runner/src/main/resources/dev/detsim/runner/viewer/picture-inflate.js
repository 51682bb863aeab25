// Undoes the compression of zlib (RFC 1950 and 1951). The browser's own DecompressionStream is asynchronous: on a busy machine the page
// counts as loaded before it is ready, and a screenshot is blank.

/** A Huffman code, from the lengths of the codes of all symbols: for each sequence of bits that may come, a symbol and the length of its code. */
function huffman(lengths) {
  const longest = Math.max(1, ...lengths), table = new Uint16Array(1 << longest)
  for (let length = 1, code = 0; length <= longest; length++, code <<= 1) {
    for (let symbol = 0; symbol < lengths.length; symbol++) {
      if (lengths[symbol] === length) {
        for (let i = reversed(code, length); i < table.length; i += 1 << length) table[i] = symbol << 4 | length
        code++
      }
    }
  }
  return table
}

function reversed(code, length) {
  let bits = 0
  for (let i = 0; i < length; i++) bits = bits << 1 | code >> i & 1
  return bits
}

const FIXED = [huffman([...Array(288).keys()].map(i => i < 144 ? 8 : i < 256 ? 9 : i < 280 ? 7 : 8)), huffman(Array(30).fill(5))]
const ORDER_OF_LENGTHS = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15]

class Inflater {
  constructor(bytes) {
    Object.assign(this, { bytes, at: 2, bits: 0, held: 0, out: new Uint8Array(bytes.length * 6), size: 0 })
  }

  /** Makes sure that there are 16 bits; after the end of the bytes, these are 0. */
  fill() {
    while (this.held < 16) {
      this.bits |= this.bytes[this.at++] << this.held
      this.held += 8
    }
  }

  take(count) {
    this.fill()
    const value = this.bits & (1 << count) - 1
    this.bits >>>= count
    this.held -= count
    return value
  }

  symbol(table) {
    this.fill()
    const found = table[this.bits & table.length - 1], length = found & 15
    if (length === 0 || this.at > this.bytes.length + 2) throw Error('the file is damaged or truncated')
    this.bits >>>= length
    this.held -= length
    return found >> 4
  }

  reserve(count) {
    if (this.size + count > this.out.length) {
      const larger = new Uint8Array(this.out.length * 2 + count)
      larger.set(this.out)
      this.out = larger
    }
  }

  stored() {
    this.at -= this.held >> 3 // whole bytes that were taken too early
    this.bits = this.held = 0
    const length = this.take(16)
    this.at += 2
    this.reserve(length)
    this.out.set(this.bytes.subarray(this.at, this.at + length), this.size)
    this.at += length
    this.size += length
  }

  codes() {
    const literals = this.take(5) + 257, distances = this.take(5) + 1, lengths = Array(19).fill(0)
    for (let i = 0, count = this.take(4) + 4; i < count; i++) lengths[ORDER_OF_LENGTHS[i]] = this.take(3)
    const code = huffman(lengths), all = []
    while (all.length < literals + distances) {
      const symbol = this.symbol(code)
      if (symbol < 16) all.push(symbol)
      else if (symbol === 16) all.push(...Array(this.take(2) + 3).fill(all.at(-1)))
      else all.push(...Array(symbol === 17 ? this.take(3) + 3 : this.take(7) + 11).fill(0))
    }
    return [huffman(all.slice(0, literals)), huffman(all.slice(literals))]
  }

  block([literals, distances]) {
    for (let symbol; (symbol = this.symbol(literals)) !== 256;) {
      this.reserve(258)
      if (symbol < 256) this.out[this.size++] = symbol
      else this.copy(symbol - 257, distances)
    }
  }

  copy(i, distances) {
    const more = i < 8 || i === 28 ? 0 : i - 4 >> 2
    const length = i === 28 ? 258 : i < 8 ? i + 3 : (4 + (i & 3) << more) + 3 + this.take(more)
    const d = this.symbol(distances), far = d < 4 ? 0 : d - 2 >> 1
    const from = this.size - (d < 4 ? d + 1 : (2 + (d & 1) << far) + 1 + this.take(far))
    for (let k = 0; k < length; k++) this.out[this.size++] = this.out[from + k]
  }

  all() {
    for (let isLast = false; !isLast;) {
      isLast = this.take(1) === 1
      const type = this.take(2)
      if (type === 0) this.stored()
      else this.block(type === 1 ? FIXED : this.codes())
    }
    return this.out.subarray(0, this.size)
  }
}
