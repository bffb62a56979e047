// Lint rules that reject a piece of syntax.
const reject = (messagesBySelector) => ({
  create: (context) =>
    Object.fromEntries(
      Object.entries(messagesBySelector).map(([selector, message]) => [
        selector,
        (node) => context.report({ node, message }),
      ]),
    ),
});

export default {
  meta: { name: 'syntax' },
  rules: {
    'no-top-level-await': reject({
      'AwaitExpression:not(:function AwaitExpression)':
        'Await in a function. V8 aborts if a thread is terminated during a module with a top-level await.',
    }),
    'no-fragile-waits': reject({
      // The page's content security policy lets a string be evaluated only once, so polling fails.
      "CallExpression[callee.property.name='waitForFunction'][arguments.0.type!='ArrowFunctionExpression']":
        'Pass a function to waitForFunction. The content security policy blocks strings.',
      "CallExpression[callee.property.name='waitForTimeout']":
        'Wait for a condition or advance page.clock. A fixed delay is too short on slow machines.',
    }),
  },
};
