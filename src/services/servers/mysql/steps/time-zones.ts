// The MySQL image loads every named zone when it first starts, which takes seconds. Here a zone is
// loaded just before the first request that contains its name. The rules are those that the services
// use, so the host's zoneinfo files do not matter.

import { getOrCreate, TimeZone } from '../../../../util/index.ts';
import { getLastTimeMs } from '../time-range.ts';
import { RealSession } from './real-session.ts';

const YEAR_MS = 365 * 86_400_000;
const AREAS =
  'Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Etc|Europe|Indian|Mexico|Pacific|US';
const OTHER_NAMES =
  'UTC|UCT|GMT|Universal|Zulu|Greenwich|[CEMW]ET|[EHM]ST|[CP]ST\\d|Cuba|Egypt|Eire|GB|Hongkong|Iceland|Iran|Israel|Jamaica|Japan|Kwajalein|Libya|Navajo|NZ|Poland|Portugal|PRC|RO[CK]|Singapore|Turkey|W-SU';
/** A name follows a quote, or its length if it is a parameter of a prepared statement. */
const NAME = new RegExp(`(['"\\x02-\\x20])((?:(?:${AREAS})/|${OTHER_NAMES})[\\w/+-]*)`, 'gi');

/** The offset from 1970 on, and then each change. */
type Periods = readonly { readonly startS: number; readonly offsetS: number }[];

const periodsByZone = new Map<TimeZone, Periods>();

/** Fills the time zone tables of one server on demand. */
export class TimeZoneLoader {
  readonly #socket: string;
  /** In lower case, because the server ignores the case of a name. */
  readonly #seen = new Set<string>();

  constructor(socket: string) {
    this.#socket = socket;
  }

  /** Loads the zones that a request or a schema names. */
  async loadNamedIn(text: string): Promise<void> {
    for (const [, before, word] of text.matchAll(NAME)) {
      const length = /['"]/.test(before!) ? word!.length : before!.charCodeAt(0);
      const name = word!.slice(0, length);
      if (name.length < length || this.#seen.has(name.toLowerCase())) continue;
      const zone = TimeZone.findIgnoringCase(name);
      if (zone === null || (await this.#load(name, zone))) this.#seen.add(name.toLowerCase());
    }
  }

  /** Returns false if a client has locked the tables. */
  async #load(name: string, zone: TimeZone): Promise<boolean> {
    const session = await RealSession.open(this.#socket);
    try {
      await session.query('use mysql; set lock_wait_timeout = 0');
      const [[version, count]] = (await session.rows(
        `select version(), count(*) from time_zone_name where name = '${name}'`,
      )) as [[string, string]];
      if (count !== '0') return true;
      const periods = getOrCreate(periodsByZone, zone, () =>
        listPeriods(zone, getLastTimeMs(version)),
      );
      await session.query(formatInserts(name, periods));
      return true;
    } catch (error) {
      if (String(error).includes('Lock wait timeout')) return false;
      throw error;
    } finally {
      session.close();
    }
  }
}

function listPeriods(zone: TimeZone, endMs: number): Periods {
  const starts = [0];
  for (let fromMs = 0; fromMs < endMs;) {
    const changeMs = zone.findNextChangeMs(fromMs);
    if (changeMs !== null && changeMs < endMs) starts.push(changeMs);
    fromMs = changeMs ?? fromMs + YEAR_MS;
  }
  return starts.map((ms) => ({ startS: ms / 1_000, offsetS: zone.getOffsetMs(ms) / 1_000 }));
}

function formatInserts(name: string, periods: Periods): string {
  const offsets = [...new Set(periods.map(({ offsetS }) => offsetS))];
  const types = offsets.map((offsetS, type) => `(@id, ${type}, ${offsetS}, 0, '')`);
  const changes = periods.map(
    ({ startS, offsetS }) => `(@id, ${startS}, ${offsets.indexOf(offsetS)})`,
  );
  return `insert into time_zone (use_leap_seconds) values ('N');
    set @id = last_insert_id();
    insert into time_zone_transition_type values ${types.join()};
    insert into time_zone_transition values ${changes.join()};
    insert into time_zone_name values ('${name}', @id)`;
}
