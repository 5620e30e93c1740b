import type { ComponentType } from 'react';
import type { WidgetName } from '../../../course/lessons/widget-names.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';

const cases = (protocol: string, question: string, problem?: string): ComponentType =>
  lazyComponent(async () =>
    (await import('../../run/what-if/CaseFigure.tsx')).createWhatIfTableFigure(
      protocol,
      question,
      problem,
    ),
  );

/** The component for each `widget:` line of a lesson. Each loads when it is first shown. */
export const lessonWidgets: Readonly<Record<string, ComponentType>> = {
  'cap-proof': lazyComponent(async () => (await import('./cap/CapProof.tsx')).CapProof),
  'stores-in-partition': lazyComponent(
    async () => (await import('./cap/StoreTable.tsx')).CapChoiceTable,
  ),
  'stores-without-partition': lazyComponent(
    async () => (await import('./cap/StoreTable.tsx')).LatencyChoiceTable,
  ),
  'fault-quiz': lazyComponent(
    async () => (await import('./failure-models/FaultQuiz.tsx')).FaultQuiz,
  ),
  'crash-or-partition': lazyComponent(
    async () =>
      (await import('./failure-models/CrashOrPartitionWidget.tsx')).CrashOrPartitionWidget,
  ),
  'lamport-clocks': lazyComponent(
    async () => (await import('./logical-time/ClockDiagram.tsx')).LamportClocksWidget,
  ),
  'vector-clocks': lazyComponent(
    async () => (await import('./logical-time/ClockDiagram.tsx')).VectorClocksWidget,
  ),
  'epoch-quiz': lazyComponent(async () => (await import('./logical-time/EpochQuiz.tsx')).EpochQuiz),
  'key-movement': lazyComponent(
    async () => (await import('./sharding/KeyRemappingWidget.tsx')).KeyRemappingWidget,
  ),
  'replica-placement': lazyComponent(
    async () => (await import('./sharding/ReplicaPlacement.tsx')).ReplicaPlacement,
  ),
  'read-scaling': lazyComponent(
    async () => (await import('./sharding/ReadScalingWidget.tsx')).ReadScalingWidget,
  ),
  'region-failover': lazyComponent(
    async () => (await import('./sharding/RegionFailover.tsx')).RegionFailover,
  ),
  'three-histories': lazyComponent(
    async () => (await import('./consistency/ExampleHistories.tsx')).ExampleHistories,
  ),
  'history-editor': lazyComponent(
    async () => (await import('./consistency/HistoryEditor.tsx')).HistoryEditor,
  ),
  'quorum-sliders': lazyComponent(
    async () => (await import('./quorums/QuorumSliders.tsx')).QuorumSliders,
  ),
  'cluster-sizes': lazyComponent(
    async () => (await import('./quorums/ClusterSizeTable.tsx')).ClusterSizeTable,
  ),
  'flp-game': lazyComponent(async () => (await import('./flp/FlpGame.tsx')).FlpGame),
  'schedule-editor': lazyComponent(
    async () =>
      (await import('../../analyse/recorded/isolation/ScheduleEditor.tsx')).ScheduleEditor,
  ),
  'anomaly-table': lazyComponent(
    async () => (await import('../../analyse/recorded/isolation/AnomalyTable.tsx')).AnomalyTable,
  ),
  'two-phase-commit-cases': cases('two-phase-commit', 'crash.nothing'),
  'three-phase-commit-cases': cases('three-phase-commit', 'crash.nothing'),
  'raft-cases': cases('raft', 'crash.nothing'),
  'three-phase-partition-cases': cases('three-phase-commit', 'partition'),
  'raft-crash-cases': cases('raft', 'crashes'),
  'raft-minority-cases': cases('raft', 'minority'),
  'raft-region-cases': cases('raft', 'region-fails'),
  'two-region-cases': cases('raft', 'region-fails', 'orders'),
  'asynchronous-region-cases': cases('primary-backup', 'region-fails', 'ledger'),
  'dynamo-cases': cases('dynamo', 'stale-read'),
  'lease-cases': cases('leases', 'pause'),
  'paxos-cases': cases('paxos', 'second-proposer'),
  'generals-cases': cases('byzantine-generals', 'liars'),
  'pbft-cases': cases('pbft', 'liars'),
  'multi-master-cases': cases('multi-master', 'both-sides'),
  'crdt-cases': cases('crdt', 'both-sides'),
} satisfies Record<WidgetName, ComponentType>;
