// Applies each service's `succeeded` option in a run, and asks for the option where it is missing.

import { createJudge, readText, shorten, type Doubt, type SuccessRule } from '../wire/index.ts';
import { CallLog, type Exchange, type Simulation } from '../../sim/index.ts';
import { toError, toOneLine } from '../../util/index.ts';
import { stripQuery } from './request-kinds.ts';

const MAX_BODY_LENGTH = 120;

/** The service whose responses a node sends. For a gateway, it is the upstream service. */
export interface Responder {
  readonly service: string;
  readonly succeeded: SuccessRule | undefined;
}

/** @param responders By the name of the node. */
export function applySuccessRules(
  simulation: Simulation,
  responders: ReadonlyMap<string, Responder>,
): void {
  CallLog.of(simulation).findJudge = (server) => {
    const node = simulation.nameOf(server);
    const responder = responders.get(node);
    if (responder?.succeeded === undefined) return undefined;
    return createJudge(responder.succeeded, (error, exchange) => {
      simulation.limits.reject({
        node,
        feature: 'a `succeeded` function that fails',
        message: `services.${responder.service}.succeeded failed when ${describeExchange(exchange)}: ${toError(error).message}. Make it return true or false for this response too.`,
      });
    });
  };
}

/** Says why a verdict is inconclusive, with the line that decides it. */
export function describeDoubt(service: string, { exchange, condition }: Doubt): string {
  return `${describeExchange(exchange)}, which may be a refusal. ${askForRule(service, condition)}`;
}

export function askForRule(service: string, condition: string): string {
  return `Define success for ${service} by adding a line to its options, such as \`succeeded: (response) => ${condition}\`.`;
}

function describeExchange({ method, path, status, response }: Exchange): string {
  const location = status! >= 300 ? response!.headers['location'] : undefined;
  const content = location === undefined ? toOneLine(readText(response!)) : `to ${location}`;
  return `${method} ${stripQuery(path)} got ${status!} ${shorten(content, MAX_BODY_LENGTH)}`.trim();
}
