import type { Draft } from '../learn/draft.ts';
import type { Attempt } from '../learn/sender.ts';
import { getAt, listChildren, listReferences, toHttp } from '../learn/template.ts';

/**
 * A handwritten server may ignore `variables`. Their values then become the defaults in the
 * document. Those are constants, so this suits only scalars that come from no other response.
 */
export function inlineVariables(draft: Draft, { values, outcome }: Attempt): void {
  const { template } = draft;
  const { rpc } = template;
  const document = rpc?.envelope?.['query'];
  if (typeof document !== 'string' || listReferences(template).length > 0) return;
  const sent = listChildren(getAt(toHttp(values).body, ['variables']));
  const isMissed = ([name]: (typeof sent)[number]): boolean =>
    outcome.errors.some((text) => text.includes(`"$${name}"`) && text.includes('not provided'));
  if (!sent.some(isMissed) || sent.some(([, value]) => typeof value === 'object')) return;
  const query = document.replaceAll(/\$(\w+): \w+!?(?=[,)])/g, (declaration, name: string) => {
    const variable = sent.find(([key]) => key === name);
    return variable === undefined ? declaration : `${declaration} = ${JSON.stringify(variable[1])}`;
  });
  draft.template = {
    ...template,
    query: {},
    body: template.method === 'get' ? undefined : {},
    rpc: { ...rpc!, envelope: { ...rpc!.envelope, query } },
  };
}
