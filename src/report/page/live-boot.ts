import { unpackText } from './data/unpack-text.ts';
import { showFailure } from './view/failure.ts';

// A live report embeds the simulator, compressed to a third of its size. It is run by adding a
// script element, because the page's Content Security Policy forbids `eval`.
unpackText(document.getElementById('code')?.textContent ?? '')
  .then((bytes) => {
    const script = document.createElement('script');
    script.textContent = new TextDecoder().decode(bytes);
    document.body.append(script);
  })
  .catch(showFailure);
