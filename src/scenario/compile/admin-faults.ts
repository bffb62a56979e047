// Rejects the faults that need an operation which the subject does not offer.

import {
  ADMIN_KINDS,
  NEMESIS_GENERATORS,
  type AdminKind,
  type FaultAction,
  type FaultKind,
  type TargetSelector,
} from '../../sim/index.ts';
import type { Path } from '../../util/index.ts';
import type { RunSubject } from '../model/subject.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import type { Names } from './target.ts';

function checkOffer(
  kind: FaultKind,
  subject: Pick<RunSubject, 'admin' | 'contract'>,
  problems: Problems,
  path: Path,
  key: string,
): void {
  if (!ADMIN_KINDS.includes(kind as AdminKind)) return;
  if (subject.admin?.offers.includes(kind as AdminKind) === true) return;
  problems.add(
    path,
    `${kind} needs an adapter that offers it`,
    subject.contract !== undefined
      ? `add '${kind}' to \`adapter.admin\``
      : kind === 'graceful-shutdown'
        ? 'use kind: stop'
        : 'remove it; the built-in Raft has `transferEvery` and `reconfigure` under `config`',
    key,
  );
}

export function checkAdminFault(
  action: FaultAction,
  known: Pick<Names, 'admin' | 'contract' | 'servers'>,
  problems: Problems,
  path: Path,
): void {
  const { kind, target } = action as { kind: AdminKind; target?: TargetSelector };
  const { admin, servers } = known;
  checkOffer(kind, known, problems, path, 'kind');
  if (admin?.offers.includes(kind) !== true || target === undefined) return;
  const names = target.kind === 'nodes' ? target.names : [];
  const isSingle =
    names.length === 1 || ('count' in target ? target.count === 1 : target.kind === 'role');
  const own = servers.filter((name) => !admin.services.includes(name));
  if (target.kind.endsWith('clients') || names.some((name) => !own.includes(name)))
    problems.add(
      [...path, 'target'],
      `${kind} applies only to the adapter's servers`,
      `choose from ${own.join(', ')}`,
    );
  else if (kind !== 'graceful-shutdown' && !isSingle)
    problems.add(
      [...path, 'target'],
      `${kind} applies to one server`,
      'write one fault for each server',
    );
}

export function checkAdminWeights(
  nemesis: ScenarioFile['nemesis'],
  subject: Pick<RunSubject, 'admin' | 'contract'>,
  problems: Problems,
): void {
  for (const [name, { faultKind }] of NEMESIS_GENERATORS)
    if (typeof nemesis === 'object' && (nemesis.weights?.[name] ?? 0) > 0)
      checkOffer(faultKind, subject, problems, ['nemesis', 'weights'], name);
}
