import type { RunModel } from '../../model/run-model.ts';
import { t, translate } from '../../texts/translate.ts';
import { findViolationEnd } from './choose-moments.ts';
import type { LogHistory, Loss } from './log-history.ts';
import { findEntry, getApplied, getEntryCommand, getEntryTerm, ReplicaReplay } from './replicas.ts';
import { findStaleRead, formatWrite, type StaleRead } from './stale-read.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Explains a violation that the logs show. Returns null for any other outcome. */
export function explainLogs(
  model: RunModel,
  history: LogHistory,
  vocabulary: Vocabulary,
): string | null {
  const row = findViolationEnd(model);
  if (row < 0) return null;
  const read = findStaleRead(model, history);
  const { loss } = history;
  if (read !== null) return explainRead(model, read, vocabulary);
  const { properties, told: primary } = model.data.head;
  // This property is checked at the end of the run, long after the loss.
  const isLoss =
    loss !== null && (loss.row === row || properties[primary]!.name === 'acknowledged-kept');
  return (
    explainTwoLeaders(model, row) ?? (isLoss ? explainLoss(model, history, loss, vocabulary) : null)
  );
}

function explainRead(
  model: RunModel,
  { key, server, missed }: StaleRead,
  vocabulary: Vocabulary,
): string {
  const { names } = model;
  const values = {
    key,
    name: names[server.node]!,
    role: translate(server.role),
    term: formatTerm(vocabulary, server.term),
    applied: getApplied(server),
    other: names[missed.node]!,
    otherTerm: formatTerm(vocabulary, missed.term),
    write: formatWrite(model, missed.entry),
    index: missed.index,
  };
  if (server.role !== 'leader' && server.role !== 'primary')
    return t(
      '{name} served the read of {key} as a {role} that lagged behind: it had not applied "{write}" yet.',
      values,
    );
  if (server.term < missed.term)
    return t(
      '{name} served the read of {key} as {role} of {term}, but {other} had replaced it in {otherTerm} and accepted "{write}".',
      values,
    );
  const isMissing = findEntry(server, missed.index) !== missed.entry;
  if (isMissing && missed.node === server.node)
    return t('{name} accepted "{write}", lost it, and then served the read of {key}.', values);
  if (isMissing)
    return t(
      '{name} became {role} without "{write}", which {other} had already accepted, and then served the read of {key}.',
      values,
    );
  if (server.term === missed.term)
    return t('{name} served the read of {key} before it had applied "{write}".', values);
  return values.applied === 0
    ? t(
        '{name} served the read of {key} as a new {role}, with nothing applied yet, although "{write}" was entry {index} of its log.',
        values,
      )
    : t(
        '{name} served the read of {key} as a new {role} that had applied its log only up to entry {applied}, and "{write}" was entry {index}.',
        values,
      );
}

function explainLoss(
  { names }: RunModel,
  history: LogHistory,
  { commit, row, node, kind, rival }: Loss,
  vocabulary: Vocabulary,
): string {
  const describe = (entry: string): string =>
    t('an entry from {term}', { term: formatTerm(vocabulary, getEntryTerm(entry)) });
  const first = t(
    'In {term}, {name} marked {index} ({entry}) as {committed} when {servers} stored it.',
    {
      term: formatTerm(vocabulary, commit.term),
      name: names[commit.node]!,
      index: `${translate(vocabulary.index)} ${commit.index}`,
      entry:
        getEntryTerm(commit.entry) === commit.term
          ? getEntryCommand(commit.entry)
          : describe(commit.entry),
      committed: translate(vocabulary.committed),
      servers: translate(history.formatCopies(commit.copies)),
    },
  );
  const values = {
    name: names[node]!,
    entry: rival === undefined ? t('no entry') : describe(rival),
  };
  const second =
    kind === 'elected'
      ? t('{name} was still elected with {entry} there, which will overwrite it.', values)
      : t('{name} later had {entry} there.', values);
  const restarted = history.restartLosses
    .filter((lost) => lost.commit === commit && lost.row <= row)
    .map((lost) => names[lost.node]!);
  const middle =
    restarted.length === 0
      ? []
      : [t('{names} restarted without it.', { names: [...new Set(restarted)].join(', ') })];
  return [first, ...middle, second].join(' ');
}

/** Applies if a server's second vote gave a term its second leader by `lastRow`. */
function explainTwoLeaders(model: RunModel, lastRow: number): string | null {
  const winners = new Map<number, { readonly name: string; readonly voters: string[] }>();
  const sentences: string[] = [];
  new ReplicaReplay(model).advanceTo(
    lastRow,
    ({ replica: { node, role, term, fields }, before }) => {
      if (role !== 'leader' || before.role === 'leader' || typeof fields['votes'] !== 'string')
        return;
      const [name, voters] = [model.names[node]!, fields['votes'].split(', ')];
      const rival = winners.get(term);
      winners.set(term, { name, voters });
      const voter = rival?.voters.find((other) => voters.includes(other));
      if (rival !== undefined && rival.name !== name && voter !== undefined)
        sentences.push(
          t(
            '{rival} and {name} both became leader of term {term}, because both counted the vote of {voter}.',
            { rival: rival.name, name, term, voter },
          ),
        );
    },
  );
  return sentences[0] ?? null;
}

function formatTerm(vocabulary: Vocabulary, term: number): string {
  return `${translate(vocabulary.term)} ${term}`;
}
