import { readFileSync } from 'node:fs';

import { SimulatedXa } from './xa-simulated.ts';
import { restartSequence, type XaCall, type XaDialect, xaSequence } from './xa-sequences.ts';

/** A recorded server: the calls that were sent to it, and how it deviates from X/Open XA. */
export interface RecordedServer {
  readonly golden: URL;
  readonly dialect: XaDialect;
  sequences(): readonly (readonly XaCall[])[];
  /**
   * Translates an X/Open result code into this server's. `state` is the branch's state before the
   * call.
   */
  translate(verb: XaCall['verb'], code: string, state: string): string;
}

const MARIADB_DIALECT: XaDialect = { ends: true, failsWhole: false };
const POSTGRES_DIALECT: XaDialect = { ends: false, failsWhole: true };

/** Returns the random sequences, followed by the slow restart sequence. */
function sequencesOf(count: number, dialect: XaDialect): readonly (readonly XaCall[])[] {
  return [
    ...Array.from({ length: count }, (_, index) => xaSequence(index, dialect)),
    restartSequence(dialect),
  ];
}

export const MARIADB: RecordedServer = {
  golden: new URL('../../golden/xa-mariadb-10.11.json', import.meta.url),
  dialect: MARIADB_DIALECT,
  sequences: () => sequencesOf(400, MARIADB_DIALECT),
  // For a call in the wrong state, X/Open specifies XAER_PROTO. MariaDB returns XAER_RMFAIL, or
  // XAER_INVAL for a one-phase commit of a prepared branch.
  translate: (verb, code, state) => {
    if (code !== 'PROTO') return code;
    return verb === 'onePhase' && state === 'prepared' ? 'INVAL' : 'RMFAIL';
  },
};

export const POSTGRES: RecordedServer = {
  golden: new URL('../../golden/xa-postgresql-15.json', import.meta.url),
  dialect: POSTGRES_DIALECT,
  sequences: () => sequencesOf(400, POSTGRES_DIALECT),
  translate: (_verb, code) => code,
};

/** Returns the simulated resource manager's results, translated into the codes of `server`. */
export function getSimulatedResults(server: RecordedServer): string[][] {
  return server.sequences().map((calls) => {
    const simulated = new SimulatedXa(server.dialect);
    return calls.map((call) => {
      const state = 'name' in call ? simulated.stateOf(call.name) : 'none';
      return server.translate(call.verb, simulated.call(call), state);
    });
  });
}

/**
 * Serializes results compactly, by storing each distinct text once and referring to it by index.
 */
export function packed(real: readonly (readonly string[])[]): string {
  const texts = [...new Set(real.flat())];
  const numbers = new Map(texts.map((text, at) => [text, at]));
  const rows = real.map((results) => JSON.stringify(results.map((text) => numbers.get(text))));
  return `{\n"texts": ${JSON.stringify(texts)},\n"sequences": [\n${rows.join(',\n')}\n]\n}\n`;
}

/** Reads the recorded results of a server. */
export function readRecordedResults({ golden }: RecordedServer): string[][] {
  const { texts, sequences } = JSON.parse(readFileSync(golden, 'utf8')) as {
    readonly texts: readonly string[];
    readonly sequences: readonly (readonly number[])[];
  };
  return sequences.map((row) => row.map((at) => texts[at]!));
}
