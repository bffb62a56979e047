import { inflate } from './data/unpack-text.ts';
import { showFailure } from './view/failure.ts';

// The playground embeds the simulator, compressed to a third of its size. It is run by adding a
// script element, because the page's Content Security Policy forbids `eval`.
inflate(decodeBase85(document.getElementById('code')?.textContent ?? ''))
  .then((bytes) => {
    const script = document.createElement('script');
    script.textContent = new TextDecoder().decode(bytes);
    document.body.append(script);
  })
  .catch(showFailure);

/** The inverse of `encodeBase85` in tools/build/pages.mjs: five digits for four bytes. */
function decodeBase85(text: string): Uint8Array<ArrayBuffer> {
  const groups = Math.ceil(text.length / 5);
  const view = new DataView(new ArrayBuffer(4 * groups));
  for (let group = 0; group < groups; group += 1) {
    let value = 0;
    for (let index = Math.min(5 * group + 5, text.length) - 1; index >= 5 * group; index -= 1) {
      const code = text.charCodeAt(index);
      value = value * 85 + (code < 60 ? code - 40 : code - 41);
    }
    view.setUint32(4 * group, value, true);
  }
  return new Uint8Array(view.buffer, 0, text.length - groups);
}
