// The code that only a partition or a hash ring needs, which loads after the simulator.
export { interventionsToChangeSide } from '../session/network/change-side.ts';
export { partitionZones } from './partitions/partition-zones.ts';
export { withLinksInZones } from './partitions/route-links.ts';
export { gatherClients } from './partitions/stray-clients.ts';
export { cutLinks, linksUnderStroke } from './partitions/strokes.ts';
export { zoneCountLines } from './partitions/zone-count-lines.ts';
export { placeZoneLabels } from './partitions/zone-labels.ts';
export { rectangleZones, zoomAreas } from './sides/areas.ts';
export { destinationAt } from './sides/drop.ts';
export { labelHeadings } from './sides/headings.ts';
export { firstRunCutsOf, placesWithCuts } from './sides/kept-places.ts';
export { createSplitter, prepareSplits } from './sides/splitter.ts';
export { ringGeometry } from './topology/ring-geometry.ts';
