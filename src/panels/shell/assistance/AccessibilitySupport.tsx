import { useEffect } from 'react';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import '../../../ui/forced-colours.css';
import { TooltipLayer } from '../../../ui/TooltipLayer.tsx';
import { recoverLostFocus } from './keep-focus.ts';
import { LiveRegionAnnouncer } from './LiveRegionAnnouncer.tsx';
import { blurDisabledControls } from './spent-controls.ts';

/**
 * The aids that every page gets once it has loaded: screen-reader announcements, recovery of lost keyboard focus, and
 * tooltips.
 */
export const AccessibilitySupport = () => {
  useEffect(recoverLostFocus, []);
  useEffect(blurDisabledControls, []);
  return (
    <>
      <LiveRegionAnnouncer />
      <TooltipLayer renderText={(text) => <SentenceWithValues text={text} />} />
    </>
  );
};
