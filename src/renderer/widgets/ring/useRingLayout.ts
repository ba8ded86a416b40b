import { computed, type Ref } from 'vue';
import { settingsById, type ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { share } from '../../basics/share';
import { ringLayout } from './layout';
import { siteLayout, type Sited } from './siteLayout';
import { pairsBetween, sitesOf, type Site } from './sites';

/** Lays out the ring, by site if there are several. Frames that change no membership, site or size cause no work. */
export function useRingLayout(
  cluster: () => ClusterSnapshot,
  size: Readonly<Ref<{ readonly width: number; readonly height: number }>>,
) {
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
  const bySite = computed(() =>
    sites.value.length === 0 ? null : siteLayout(sited.value, size.value.width, size.value.height),
  );
  const layout = computed(() => bySite.value ?? ringLayout(ids.value, size.value.width, size.value.height));
  return { layout, bySite, sited };
}
