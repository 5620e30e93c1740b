import { citing, defineParameters, defineRules } from '../../kit/internal.ts';
import { durableLinks } from '../families/agreement/durable-links.ts';

export const cite = citing('Gabriel Bracha, Asynchronous Byzantine Agreement Protocols, 1987');

export const parameters = defineParameters(durableLinks.parameters);

export const rules = defineRules('bracha-broadcast', cite, {
  'echo-quorum': {
    title: 'Wait for a quorum of ECHOs',
    section: 'the broadcast primitive',
    claim:
      'READY needs more than (n + f) / 2 matching ECHOs, so correct servers are never ready for different values. Without the rule, f + 1 suffice.',
  },
  'ready-phase': {
    title: 'Exchange READY before delivering',
    section: 'the broadcast primitive',
    claim:
      'A quorum of ECHOs is not enough to deliver, because other correct servers may never see one.',
  },
  amplify: {
    title: 'Amplify READY',
    section: 'the broadcast primitive',
    claim:
      'A server that receives f + 1 matching READYs sends READY too, even without a quorum of ECHOs.',
  },
  'delivery-quorum': {
    title: 'Deliver after 2f + 1 READYs',
    section: 'the broadcast primitive',
    claim:
      'At least f + 1 of these come from correct servers, which makes every correct server amplify. Without the rule, f + 1 READYs suffice.',
  },
});
