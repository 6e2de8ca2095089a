// One chart of a report as a picture, for files that cannot draw it (word.py).

#import "blocks.typ": *

#set page(width: if data.block.kind == "trend" { 258pt } else { 17cm }, height: auto, margin: 4pt)
#show: in-our-letters
#set-block(data.block)
