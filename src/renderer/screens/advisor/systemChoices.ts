import { systemIdSchema, SYSTEMS, type SystemId } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { useToastStore } from '../../state/view/toastStore';
import { useViewStore } from '../../state/view/viewStore';

type SystemChoice = SystemId | 'own';

export const SYSTEM_CHOICES: readonly { readonly value: SystemChoice; readonly name: string }[] = [
  ...systemIdSchema.options.map((value) => ({ value, name: SYSTEMS[value].name })),
  { value: 'own', name: 'My own implementation' },
];

export function chooseSystem(choice: SystemChoice): void {
  if (choice !== 'own') {
    useAdvisorStore().system = choice;
    return;
  }
  useViewStore().screen = 'live';
  useToastStore().done('Live advises on your own implementation. Enter its settings under Cluster.');
}
