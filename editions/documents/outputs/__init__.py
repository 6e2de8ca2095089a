"""What an edition is read in: every file is made from its document alone, and within a release with the same bytes."""

from editions.documents.outputs.making import Made, made_files
