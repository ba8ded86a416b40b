import { createLabWindow } from './app';
import { connectToLab } from './state/cluster/connection';
import { setAudience } from '../shared/basics/audience';

setAudience('window');
createLabWindow(connectToLab).mount('#app');
