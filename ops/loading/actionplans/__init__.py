"""The plans' part of loading a cluster from its data files, and of taking the sample away. All of it is sample."""

from ops.loading.actionplans.plans import load, named_plan
from ops.loading.actionplans.removal import remove_plans
from ops.loading.actionplans.schema import SCHEMA

SCHEMAS = {"reported": {}, "sample": SCHEMA}
