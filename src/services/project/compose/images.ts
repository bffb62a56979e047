import { SERVERS } from '../../servers/index.ts';

/** User interfaces and monitoring, which do not take part in an application's requests. */
const TOOLS = new RegExp(
  `^(${[
    'adminer|pgadmin4?|pgweb|phpmyadmin|cloudbeaver|pghero|mongo-express|mongoku',
    'redis-?commander|redis-?insight|bull-?board|arena',
    'kafka-ui|kafdrop|akhq|kowl|console|cp-enterprise-control-center|kafka-manager|zoonavigator',
    'grafana(-oss|-enterprise)?|prometheus|alertmanager|loki|promtail|tempo|alloy|cadvisor|.*[-_]exporter',
    'all-in-one|jaeger|zipkin|opentelemetry-collector(-contrib)?|otel-lgtm|kibana|seq',
    'mailcatcher|smtp4dev',
    'portainer(-ce)?|dozzle|watchtower|autoheal|swagger-ui|certbot|ngrok|cloudflared',
  ].join('|')})$`,
);
const PROXIES = /^(nginx(-.*)?|traefik|caddy(-.*)?|haproxy|envoy|httpd|openresty)$/;

/** Removes the registry, the organization, the tag and the digest. */
function getShortName(image: string): string {
  return image.split('@')[0]!.split('/').at(-1)!.split(':')[0]!.toLowerCase();
}

/** Returns the name of the simulated server that stands for an image. */
export function findServer(image: string): string | undefined {
  return Object.keys(SERVERS).find((name) => SERVERS[name]!.image?.names.test(getShortName(image)));
}

export function isNodeImage(image: string): boolean {
  return /(^|-)node(js)?(\d|-|$)|^(pm2|pnpm)$/.test(getShortName(image)) && !isTool(image);
}

export function isTool(image: string): boolean {
  return TOOLS.test(getShortName(image));
}

export function isProxy(image: string): boolean {
  return PROXIES.test(getShortName(image));
}
