"""What an edition is read in: every file is made from its document alone, once, and always with the same bytes."""

from editions.documents.outputs.making import Made, made_files
