import 'uplot/dist/uPlot.min.css';
import './style/page.css';
import './style/logs.css';
import './style/opening.css';
import './style/playground.css';
import './style/desk.css';
import './style/stage.css';
import type { PlaygroundData } from '../html/playground-data.ts';
import { decodeBase64, inflate } from './data/unpack-text.ts';
import { startPlayground } from './playground/start-playground.ts';
import { showFailure } from './view/failure.ts';

inflate(decodeBase64(document.getElementById('data')!.textContent.trim()))
  .then((bytes) => {
    startPlayground(JSON.parse(new TextDecoder().decode(bytes)) as PlaygroundData);
  })
  .catch(showFailure);
