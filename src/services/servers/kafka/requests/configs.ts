import type { BrokerSettings } from '../broker-context.ts';
import { findTopic, type TopicOverrides } from '../controller/metadata.ts';
import { ERROR, fail, type Outcome } from '../errors.ts';
import { getDefault, TOPIC_SETTING_NAMES } from '../topic-config.ts';
import type { Handlers } from '../wire/client-connection.ts';
import { gather, type RequestDeps } from './request-deps.ts';
import type { TopicAdmin } from './topic-admin.ts';

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

interface Alteration extends Resource {
  readonly configs: readonly {
    readonly name: string;
    readonly value: string | null;
    readonly configOperation?: number;
  }[];
}

const TOPIC_RESOURCE = 2;
const [TOPIC_SOURCE, DEFAULT_SOURCE] = [1, 5];
const [SET, DELETE] = [0, 1];

export function describeTopicSettings(overrides: TopicOverrides, settings: BrokerSettings) {
  return TOPIC_SETTING_NAMES.map((name) => ({
    name,
    value: overrides[name] ?? getDefault(name, settings),
    isDefault: overrides[name] === undefined,
    configSource: overrides[name] === undefined ? DEFAULT_SOURCE : TOPIC_SOURCE,
  }));
}

/** Handles the requests that read and change the settings of topics. */
export function createConfigHandlers(
  { context, controller }: RequestDeps,
  admin: TopicAdmin,
): Handlers {
  const alter = (
    { resources, validateOnly }: { resources: readonly Alteration[]; validateOnly: boolean },
    keepsOthers: boolean,
    reject: (feature: string) => void,
    respond: (response: { responses: (Resource & Outcome)[] }) => void,
  ): void => {
    gather<Alteration, Resource & Outcome>(
      resources,
      (resource, finish) => {
        const { resourceType, resourceName: name, configs } = resource;
        const done = (outcome: Outcome): void => {
          finish({ resourceType, resourceName: name, ...outcome });
        };
        const set = configs.filter(({ configOperation }) => configOperation !== DELETE);
        const error = findUnsupported(resource, reject) ?? admin.checkSettings(set, reject);
        const values = Object.fromEntries(
          configs.map((config) => [config.name, set.includes(config) ? config.value : null]),
        );
        if (error !== null) done(error);
        else
          admin.request(
            { type: 'ConfigureTopic', name, values, keepsOthers },
            { validateOnly },
            done,
          );
      },
      (responses) => {
        respond({ responses });
      },
    );
  };
  return {
    DescribeConfigs: ({ resources }, { respond, reject }) => {
      const results = resources.map(({ resourceType, resourceName, configurationKeys: keys }) => {
        const resource = { resourceType, resourceName };
        const error = findUnsupported({ ...resource, configs: [] }, reject);
        const topic = findTopic(controller.metadata, resourceName);
        if (error !== null || topic === undefined)
          return { ...resource, ...(error ?? fail(ERROR.unknownTopicOrPartition)) };
        const configs = describeTopicSettings(topic.overrides, context.settings).filter(
          ({ name }) => keys === null || keys.length === 0 || keys.includes(name),
        );
        return { ...resource, configs };
      });
      respond({ results });
    },
    AlterConfigs: (request, { respond, reject }) => {
      alter(request, false, reject, respond);
    },
    IncrementalAlterConfigs: (request, { respond, reject }) => {
      alter(request, true, reject, respond);
    },
  };
}

function findUnsupported(
  { resourceType, configs }: Alteration,
  reject: (feature: string) => void,
): Outcome | null {
  const changesList = configs.some(({ configOperation = SET }) => configOperation > DELETE);
  if (resourceType === TOPIC_RESOURCE && !changesList) return null;
  const feature = changesList ? 'APPEND and SUBTRACT for settings' : 'the configuration of brokers';
  reject(feature);
  return fail(ERROR.invalidRequest, `the simulated Kafka does not support ${feature}`);
}
