/** The phrases for which search ranks a section first, by chapter and anchor: its ideas, and the purposes that it serves. */
export const SECTION_TOPICS: Readonly<Record<string, string>> = {
  'system-models/node-faults':
    'failure model, fault model, fail-stop, omission fault, disk corruption, disk loss',
  'system-models/timing': 'crash or partition',
  'time/happens-before': 'happens-before',
  'time/lamport-clocks':
    'logical time, logical clock, Lamport clock, Lamport timestamp, epochs as clocks',
  'time/vector-clocks': 'vector timestamp',
  'replication/real-incidents':
    'incidents, real incidents, postmortem, case study, real-world outage',
  'consistency/what-may-a-read-return': 'consistency, consistency model',
  'consistency/linearizability': 'linearization point, IRIW, store buffering',
  'consistency/sequential-consistency': 'sequential consistency',
  'consistency/the-cap-theorem': 'CAP, CAP theorem, PACELC, BASE, partition tolerance',
  'quorums/sharding-with-consistent-hashing':
    'sharding, modulo hashing, rebalancing, virtual nodes, elasticity, load balancing',
  'quorums/placing-replicas-in-regions':
    'geo-replication, cross-cluster replication, replica placement, multi-region, cross-region, multi-datacenter, geo-distributed, geo-redundancy, global distribution',
  'paxos/the-consensus-problem': 'consensus properties',
  'paxos/how-many-servers':
    'quorum size, cluster size, odd number of nodes, why clusters are odd, k-resilience, 2f + 1, 2k + 1, k + 1, fault tolerance, resilience, resiliency',
  'paxos/termination-and-the-flp-result':
    'FLP, FLP impossibility, FLP theorem, Fischer Lynch Paterson, bivalent, univalent, valence',
  'transactions/transactions-and-acid': 'ACID',
  'eventual-consistency/accepting-writes-everywhere': 'offline-first, local-first, always writable',
  'eventual-consistency/conflict-free-replicated-data-types': 'collaborative editing',
  'choosing-a-design/start-from-requirements':
    'non-functional requirements, SLO, service level objective',
  'choosing-a-design/how-available-are-n-replicas':
    'availability, uptime, downtime, high availability, highly available, HA, nines, five nines, SLA, service level agreement, reliability, redundancy, single point of failure, SPOF, MTBF, MTTF, MTTR',
  'choosing-a-design/recovery-point-and-recovery-time':
    'disaster recovery, DR, business continuity, RPO, RTO, recovery point objective, recovery time objective, zero data loss, region outage, data center outage, backup and restore, region failure',
  'choosing-a-design/consistency-availability-and-latency':
    'latency, low latency, response time, performance, trade-offs',
  'choosing-a-design/scaling-reads-and-scaling-writes':
    'scalability, scalable, scaling, scale out, horizontal scaling, read scaling, write scaling, throughput, read-heavy, write-heavy, bottleneck',
};

/** Lists the topics of a chapter's section. */
export const sectionTopicsOf = (chapter: string, anchor: string): readonly string[] =>
  SECTION_TOPICS[`${chapter}/${anchor}`]?.split(', ') ?? [];
