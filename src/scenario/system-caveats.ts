/** Where the model of a real system would surprise its operators, by the system's ID. Its free play opens with this. */
export const SYSTEM_CAVEATS: ReadonlyMap<string | undefined, string> = new Map([
  [
    'kafka',
    'The last server is the controller, which stores no data, so Kafka with three brokers needs four servers here.',
  ],
  [
    'redis',
    'Unlike in Redis, a primary whose disk is wiped returns as a replica, so it does not empty the others.',
  ],
  [
    'etcd',
    'Unlike etcd, this model refuses to add a member that has not caught up. In etcd, one that never starts can cost the quorum.',
  ],
]);
