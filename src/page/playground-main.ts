import 'uplot/dist/uPlot.min.css';
import './style/page.css';
import './style/logs.css';
import './style/opening.css';
import './style/first-screen.css';
import './style/playground.css';
import './style/desk.css';
import './style/stage.css';
import { unpackReport } from '../report/html/container.ts';
import type { PlaygroundData } from '../report/html/playground-data.ts';
import { decodeBase64, inflate } from './data/unpack-text.ts';
import { startReport } from './live/start-report.ts';
import { startPlayground } from './playground/start-playground.ts';
import { showFailure } from './view/failure.ts';

inflate(decodeBase64(document.getElementById('data')!.textContent.trim()))
  .then((bytes) => {
    // The playground's data is a JSON object, and that of a report starts with a length.
    if (bytes[0] !== '{'.charCodeAt(0)) startReport(unpackReport(bytes));
    else startPlayground(JSON.parse(new TextDecoder().decode(bytes)) as PlaygroundData);
  })
  .catch(showFailure);
