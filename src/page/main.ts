// Overview: Entry point of the static HTML report, which Vite bundles into `report.html`. It loads
// the embedded data (`data/`) and starts the application (`app/`). `model/` derives facts from a
// run, `layout/` and `draw/` render the canvas diagram, and `view/` builds the DOM. `live-boot.ts`
// and `playground-main.ts` are the entry points of the page that also embeds the simulator.

import 'uplot/dist/uPlot.min.css';
import './style/page.css';
import './style/campaign.css';
import './style/experiment.css';
import './style/logs.css';
import './style/opening.css';
import './style/first-screen.css';
import './style/story.css';
import { startPage } from './app/start-page.ts';
import { loadReport } from './data/unpack-text.ts';
import { showFailure } from './view/failure.ts';

loadReport(document.getElementById('data')?.textContent ?? '')
  .then(startPage)
  .catch(showFailure);
