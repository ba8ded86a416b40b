import { createLabWindow } from './app';
import { connectToLab } from './state/cluster/connection';

createLabWindow(connectToLab).mount('#app');
