// Overview: The names that the language, frameworks and libraries read for their own purposes.

const LIBRARY_PROPERTIES = new Set([
  ...['then', 'toJSON', 'constructor', 'prototype', 'length', 'inspect', 'nodeType'],
  ...['hasOwnProperty', 'toString', 'valueOf', 'isJoi', 'isImmutable', 'getMonth', 'callee'],
  ...['_bsontype', '_doc', 'toBSON', 'toObject', 'toHexString', 'instanceOfSchema'],
  ...['toPostgres', 'toSqlString', 'toSQL'],
  ...['dataValues', '_isSequelizeMethod', 'isRawInstance', '_isBuffer', 'pipe', 'subscribe'],
  '_readableState',
]);

const STANDARD_HEADERS = new RegExp(
  `^(${[
    'accept(-.*)?|access-control-.*|cache-control|connection|content-.*|date|dnt|expect|forwarded',
    'host|http2-settings|if-(none-match|modified-since|range)|keep-alive|origin|pragma|range',
    'referr?er|sec-.*|set-cookie|te|transfer-encoding|upgrade|user-agent|via',
    'x-forwarded(-.*)?|forwarded-for|(.*-)?(client|real|connecting|user)-ip|cf-.*',
    'x-http-method(-override)?|x-method-override|x-no-compression|x-requested-with',
    '(x-)?(request|correlation)-id|traceparent|tracestate|baggage|sentry-trace|b3|x-b3-.*',
  ].join('|')})$`,
);

/** Applies only to a property that the request lacks, because `length` can also be a real field. */
export function isLibraryProperty(name: string): boolean {
  return LIBRARY_PROPERTIES.has(name) || /^(\$|__|@@|isMongoose)/.test(name);
}

/** `name` is in lower case. */
export function isStandardHeader(name: string): boolean {
  return STANDARD_HEADERS.test(name) || !/^[\w-]+$/.test(name);
}
