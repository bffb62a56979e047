// Codecs of wire protocols, and the decoders of calls.

export { BytesReader, BytesWriter, MalformedMessage } from './bytes.ts';
export {
  findName,
  formatBytes,
  formatCount,
  formatList,
  indexByName,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  shorten,
} from './calls/call-text.ts';
export { ConnectionDecoder } from './calls/connection-decoder.ts';
export { addPassword, addPlainLogin } from './calls/credentials.ts';
export {
  describePreparation,
  describeStatement,
  formatSqlValue,
  RowSample,
} from './calls/sql-text.ts';
export { measureSizePrefixed, MessageBuffer } from './calls/wire-protocol.ts';
export { watchRequest, watchResponse, type rangeRequest } from './etcd-messages.ts';
export * as etcdMessages from './etcd-messages.ts';
export {
  createMessage,
  MAX_JSON_BYTES,
  readJson,
  readText,
  type Exchange,
  type HttpMessage,
} from './exchanges/exchange.ts';
export { getGrpcStatusName } from './exchanges/grpc-status.ts';
export { HandshakeFilter } from './exchanges/handshake-filter.ts';
export { Http1Exchanges } from './exchanges/http1-exchanges.ts';
export {
  findCommonDoubt,
  findDoubt,
  isClearSuccess,
  isErrorBody,
  labelRejection,
  proposeCondition,
  type Doubt,
} from './exchanges/doubt.ts';
export {
  createJudge,
  isSuccess,
  type ServiceResponse,
  type SuccessRule,
} from './exchanges/success.ts';
export { Http2Connection, type HeadersInfo } from './http2/connection.ts';
export {
  encodeSettings,
  encodeUint32s,
  ERROR,
  FRAME,
  SETTING,
  type Frame,
  type Settings,
} from './http2/frames.ts';
export type { DecodedHeaders } from './http2/header-codec.ts';
export type { Header } from './http2/header-table.ts';
export { Stream } from './http2/stream.ts';
export {
  errorResponse,
  getBody,
  getMessageType,
  getSql,
  int32,
  measureMessage,
  message,
  MessageReader,
  readCString,
  readField,
  readRow,
  readValues,
  readyForQuery,
  splitMessages,
} from './postgres-messages.ts';
export type { Message } from './protobuf.ts';
export { findCommandKeys } from './redis-keys.ts';
export { isError, listItems, measureValue, parseValue, type Value } from './resp.ts';
export { mapString, readName, tokenizeStatements, type Token } from './sql-tokens.ts';
export { SAFE_METHODS } from './calls/http.ts';
export { findOperation, findOperationInBody, getRoute } from './calls/http-operation.ts';
export { isRedirection } from './calls/redis-meaning.ts';
