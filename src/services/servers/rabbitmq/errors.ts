/**
 * AMQP reply codes, by the name that RabbitMQ prefixes to its error texts. These close the channel,
 * and those in CONNECTION_CODES close the connection.
 */
const CHANNEL_CODES = {
  ACCESS_REFUSED: 403,
  NOT_FOUND: 404,
  RESOURCE_LOCKED: 405,
  PRECONDITION_FAILED: 406,
} as const;
const CONNECTION_CODES = {
  CONNECTION_FORCED: 320,
  FRAME_ERROR: 501,
  SYNTAX_ERROR: 502,
  COMMAND_INVALID: 503,
  CHANNEL_ERROR: 504,
  UNEXPECTED_FRAME: 505,
  NOT_ALLOWED: 530,
  NOT_IMPLEMENTED: 540,
} as const;
const CODES = { ...CHANNEL_CODES, ...CONNECTION_CODES };

/** An error that closes a channel or the whole connection. */
export class AmqpError extends Error {
  readonly code: number;
  readonly endsConnection: boolean;

  constructor(codeName: keyof typeof CODES, text: string) {
    super(`${codeName} - ${text}`);
    this.code = CODES[codeName];
    this.endsConnection = codeName in CONNECTION_CODES;
  }
}

/** Something that a real RabbitMQ supports and this one does not. */
export class UnsupportedError extends AmqpError {
  readonly feature: string;

  constructor(feature: string) {
    super('NOT_IMPLEMENTED', `the simulated RabbitMQ has no ${feature}`);
    this.feature = feature;
  }
}

export function unsupported(feature: string): AmqpError {
  return new UnsupportedError(feature);
}

/** A part of AMQP that a real RabbitMQ does not implement either. */
export function notImplemented(feature: string): AmqpError {
  return new AmqpError('NOT_IMPLEMENTED', feature);
}
