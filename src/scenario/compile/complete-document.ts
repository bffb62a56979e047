import { findNearest, getValueAt, isMapping, suggest, type Path } from '../../util/index.ts';
import type { OwnNames } from '../../upgrade/index.ts';
import { listMetricNames } from '../metrics/metric-definitions.ts';
import type { Problems } from '../spec/problems.ts';
import type { Draft } from '../spec/spelling/draft.ts';
import { respellConfig } from '../spec/spelling/respell-config.ts';
import { adviseOnWeights, listFaultPaths, respellFaults } from '../spec/spelling/respell-faults.ts';
import { respellProtocolNames, respellTargets } from '../spec/spelling/respell-names.ts';
import { respellBySchema, respellSections } from '../spec/spelling/respell-schema.ts';
import {
  ADVICE,
  findAdvice,
  findStandardWord,
  foldSpelling,
  SYNONYMS,
} from '../spec/spelling/synonyms.ts';
import { addCacheTiers } from './cache-preset.ts';
import {
  addLoad,
  addName,
  addServers,
  addTick,
  listNodeNames,
  tryParseConfig,
} from './defaults.ts';
import { listProtocolRoles } from './protocol-roles.ts';
import { TARGET_KEYWORDS } from '../../sim/index.ts';
import { toRunSubject, type RunSubject, type Protocols } from '../model/subject.ts';
import { openSource, type ScenarioSource } from '../spec/scenario-source.ts';

/** @throws ScenarioError if the source is not a mapping. */
export function openDraft(
  source: ScenarioSource,
  file: string,
  hasLines = true,
): ReturnType<typeof openSource> {
  const { draft, problems } = openSource(source, file, hasLines);
  if (!isMapping(draft.value)) {
    problems.add(
      [],
      draft.value === null
        ? 'the file is empty: expected a scenario'
        : 'expected a scenario: a mapping with keys such as protocol and faults',
      'copy a scenario from `splitbrain list`; `splitbrain scenario schema` prints all keys',
    );
    problems.throwIfAny();
  }
  return { draft, problems };
}

/**
 * Returns a scenario file with standard words and defaults, without validating it. Defaults that
 * follow from other settings are left out, so that they follow a change to those.
 */
export function readCompletedDocument(
  source: ScenarioSource,
  file: string,
  protocols: Protocols,
): object {
  const { draft, problems } = openDraft(source, file);
  const written = draft.value;
  completeDocument(draft, file, protocols, problems);
  for (const path of [['duration'], ['config', 'tick']])
    if (getValueAt(written, draft.toWrittenPath(path)) === undefined) draft.set(path, undefined);
  return draft.value as object;
}

/**
 * Replaces synonyms with standard words and adds the defaults. Returns the subject: the nearest one
 * if its name is misspelled, or null if it is unknown. Both cases are reported.
 */
export function completeDocument(
  draft: Draft,
  file: string,
  protocols: Protocols,
  problems: Problems,
): RunSubject | null {
  respellSections(draft);
  addName(draft, file);
  respellFaults(draft, problems);
  respellBySchema(draft, problems);
  adviseOnWeights(problems);
  const written = String(draft.get(['protocol']));
  const subject = findProtocol(draft, protocols, problems);
  draft.upgrade(subject === null ? undefined : listOwnNames(subject));
  if (subject === null) return null;
  if (subject.name === 'tiers' && /cach/i.test(written)) addCacheTiers(draft, problems);
  if (subject.name === 'commit' && foldSpelling(written) === 'xa')
    draft.setDefault(['config', 'system'], 'mariadb');
  for (const key of draft.listKeys([]))
    if (key !== 'faults' && Object.hasOwn(subject.configKeys, key))
      problems.advise([key], 'move it under `config`');
  respellConfig(draft, subject);
  respellProtocolNames(draft, subject, problems);
  addTick(draft, subject);
  addServers(draft, subject);
  addLoad(draft, subject);
  // A word such as `replica` may name a service, and thereby select all its instances.
  const hasTargets = listFaultPaths(draft).length > 0 || draft.has(['require', 'events']);
  if (hasTargets && subject.planner === undefined)
    respellTargets(draft, listTargetWords(draft, subject));
  return subject;
}

/** Returns whether a schema error may only be there because no protocol completed the document. */
export function needsProtocol(draft: Draft, path: Path, key?: string): boolean {
  const name = path.join('.');
  const isDefaulted = ['topology', 'topology.servers', 'duration', 'workload.mix'].includes(name);
  return (
    (isDefaulted && !draft.has(path)) ||
    name.startsWith('workload.mix.') ||
    (name === 'topology' && key === 'participants')
  );
}

export function findProtocol(
  draft: Draft,
  protocols: Protocols,
  problems: Problems,
): RunSubject | null {
  const known = Object.keys(protocols);
  const written = draft.get(['protocol']);
  if (written === undefined) problems.advise(['protocol'], `add one of: ${known.join(', ')}`);
  if (typeof written !== 'string') return null;
  const name = findStandardWord(written, known, SYNONYMS.protocols);
  if (name !== undefined) {
    draft.set(['protocol'], name);
    return toRunSubject(protocols[name]!);
  }
  const advice = findAdvice(written, ADVICE.protocols);
  // Any two words of three letters are close, such as `tpc` and `tcc`.
  const nearest = advice === undefined && written.length > 3 ? findNearest(written, known) : null;
  problems.add(
    ['protocol'],
    `unknown protocol "${written}"`,
    advice ??
      (nearest === null
        ? `load the file that defines it with --protocol <file>; expected one of: ${known.join(', ')}`
        : suggest(written, known)),
  );
  return nearest === null ? null : toRunSubject(protocols[nearest]!);
}

export function listOwnNames(subject: RunSubject): OwnNames {
  return {
    configKeys: Object.keys(subject.configKeys),
    checksAndMetrics: [
      ...subject.invariants.map(({ name }) => name),
      ...listMetricNames(subject, [], []),
    ],
  };
}

function listTargetWords(draft: Draft, subject: RunSubject): string[] {
  const servers = listNodeNames(draft, 'servers');
  const config = tryParseConfig(draft, subject, servers.length)?.value;
  const { fixed, moving } = listProtocolRoles(subject, config, servers);
  const clients = listNodeNames(draft, 'clients');
  const regions = draft.get(['network', 'regions']);
  const groups = [...Object.keys(fixed), ...Object.keys(isMapping(regions) ? regions : {})];
  return [...servers, ...clients, ...groups, ...moving, ...TARGET_KEYWORDS];
}
