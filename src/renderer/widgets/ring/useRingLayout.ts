import { computed, type Ref } from 'vue';
import { settingsById, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { share } from '../../basics/share';
import { useViewStore } from '../../state/view/viewStore';
import { inspectorCorner, inspectorPlace, ownRows } from './inspectorPlace';
import { ringBeside, ringLayout } from './layout';
import { siteLayout, sitesBeside, type Sited } from './siteLayout';
import { pairsBetween, sitesOf, type Site } from './sites';

/** Lays out the ring, by site if there are several. Frames that change no membership, site or size cause no work. */
export function useRingLayout(
  cluster: () => ClusterSnapshot,
  size: Readonly<Ref<{ readonly width: number; readonly height: number }>>,
) {
  const view = useViewStore();
  const ids = computed<readonly number[]>((last) =>
    share(
      last,
      cluster().nodes.map(({ id }) => id),
    ),
  );
  const sites = computed<readonly Site[]>((last) => share(last, sitesOf(cluster())));
  const settings = computed<ClusterSnapshot['settings']>((last) => share(last, settingsById(cluster())));
  const sited = computed<Sited>((last) =>
    share(last, { sites: sites.value, pairs: pairsBetween(sites.value, settings.value) }),
  );
  const wholeBySite = computed(() =>
    sites.value.length === 0 ? null : siteLayout(sited.value, size.value.width, size.value.height),
  );
  const whole = computed(
    () => wholeBySite.value ?? ringLayout(ids.value, size.value.width, size.value.height),
  );
  const place = computed(() => inspectorPlace(whole.value.places, view.selectedNode));
  /** Number of extra inspector rows, or null if no node is selected. */
  const inspectorRows = computed(() => {
    const node = cluster().nodes.find(({ id }) => id === view.selectedNode);
    return node === undefined ? null : ownRows(node);
  });
  const corner = computed(() =>
    inspectorRows.value === null ? null : inspectorCorner(place.value, inspectorRows.value),
  );
  const bySite = computed(
    () => wholeBySite.value && sitesBeside(sited.value, wholeBySite.value, corner.value),
  );
  const layout = computed(() => bySite.value ?? ringBeside(whole.value, corner.value));
  return { layout, bySite, sited, place, inspectorRows };
}
