// Extracts the explanation from a printed failure, and looks for the decisive call in it.

export const MAX_DIAGRAM_LINES = 25;

/** The event, the time and the lifelines, which precede the text of a row. */
const ROW_START = /^ +\d+ +\d+\.\d{3} s {2}[│┊├┤✗!●○][│┊─╌▶◀├┤✗!●○ ]* {2}/;
const CONTINUATION_START = /^[│┊ ]+/;

const removeSpaces = (text) => text.replace(/\s/g, '');

/**
 * Returns the sentences and the lines of the diagram in the terminal output of `run`. Plain text
 * does not separate the sentences from the failure's message, so `why` lists them, as in `--json`.
 */
export function extractExplanation(output, why) {
  const [report] = output.split(/^ {2}(?:Run summary|Injected faults)$/m);
  const sections = report.split('\n\n').map((section) => section.trimEnd().split('\n'));
  return {
    sentences: why.filter((sentence) => removeSpaces(report).includes(removeSpaces(sentence))),
    diagram: sections.find((lines) => lines.some((line) => ROW_START.test(line))) ?? [],
  };
}

/** Returns the text of each row, without the names above the first one. */
function listRows(diagram) {
  const rows = [];
  for (const line of diagram)
    if (ROW_START.test(line)) rows.push(line.replace(ROW_START, '').replace(/^[A-Z]: /, ''));
    else if (rows.length > 0) rows.push(rows.pop() + line.replace(CONTINUATION_START, ' '));
  return rows;
}

/** The two parts are matched separately, so that one call in both does not count as two calls. */
export function scoreExplanation({ decisive }, { sentences, diagram }) {
  const parts = [sentences, listRows(diagram)];
  return {
    hasDecisiveCall: parts.some((lines) => decisive.test(lines.join('\n'))),
    diagramLines: diagram.length,
  };
}
