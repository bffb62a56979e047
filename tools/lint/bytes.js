// A lint rule that needs type information.
import { getType } from './types.js';

const BYTE_TYPES = new Set(['Uint8Array', 'Buffer']);

function mayBeBuffer(type) {
  if (type.isUnionType() || type.isIntersectionType()) return type.getTypes().some(mayBeBuffer);
  return BYTE_TYPES.has(type.getSymbol()?.name);
}

const noSlice = {
  meta: {
    type: 'problem',
    docs: { description: 'any Uint8Array may be a Buffer, whose slice is a view and not a copy' },
    schema: [],
  },
  create: (context) => ({
    "MemberExpression[property.name='slice']"(node) {
      if (!mayBeBuffer(getType(context, node.object))) return;
      context.report({
        node: node.property,
        message:
          'On a Buffer, slice returns a view. Use copyBytes to copy, or subarray for a view.',
      });
    },
  }),
};

export default { meta: { name: 'bytes' }, rules: { 'no-slice': noSlice } };
