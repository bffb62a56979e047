import { isPair, isScalar, parseDocument, visit } from 'yaml';

import { isMasked, MASK, maskSecrets } from './mask-secrets.ts';

/** Masks each value by itself, because YAML reads a mask without quotes as an alias. */
export function maskYaml(text: string): string {
  if (maskSecrets(text) === text && !isMasked(['', text.replaceAll(': ', '=')])) return text;
  const document = parseDocument(text);
  if (document.errors.length > 0) return maskSecrets(text);
  visit(document, {
    Scalar(role, node, path) {
      if (typeof node.value !== 'string') return;
      const parent = path.at(-1);
      const key = role === 'value' && isPair(parent) && isScalar(parent.key) ? parent.key : '';
      const masked = maskSecrets(node.value);
      node.value = masked === node.value && isMasked([String(key), masked]) ? MASK : masked;
    },
  });
  // Comments may have secrets too.
  return maskSecrets(document.toString({ lineWidth: 0 }));
}
