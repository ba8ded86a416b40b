import './pageSecurity';
import './styles/fonts.css';
import './styles/tokens.css';
import './styles/base.css';
import './styles/cards.css';
import './styles/buttons.css';
import './styles/fields.css';
import './styles/status.css';
import './styles/overlays.css';
import './styles/layout.css';
import './styles/text.css';
import './styles/media.css';
import { createPinia } from 'pinia';
import { createApp, type App as VueApp } from 'vue';
import App from './App.vue';
import type { Connect } from './state/cluster/connection';
import { useLabStore } from './state/cluster/labStore';
import { reportVisibility } from './state/cluster/visibility';
import { setupMagnification } from './styles/magnification';

export function createLabWindow(connect: Connect): VueApp {
  setupMagnification();
  const pinia = createPinia();
  const app = createApp(App);
  app.use(pinia);
  const lab = useLabStore(pinia);
  lab.connect(connect);
  app.onUnmount(reportVisibility(lab));
  return app;
}
