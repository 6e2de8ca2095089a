"""Firms in and out of spreadsheets: what a column holds, what a file may be, how it is checked.

Two exports come back: the firms, and the people of a course (also into another one). All others are documents for
people, sums, or frozen. A list of up to 5,000 rows goes to the browser at once; a longer one is ordered by a button
and written by the worker, as who ordered it, with their permissions and language. Only they open the file; after
thirty days it goes. When a person is removed, files that may name them go at once.

- A row whose tracking code and number are those of a firm means this firm, whatever its state. A code beside another
  number says nothing: somebody copied the row for a new firm.
- A section or capability is written by its name, or by its key where the name would be read back as another one.
- Who withdrew from a course, let an offer lapse or was removed is not in the list. People of a firm that is no member
  any more are known in their own course and refused in another one.
- Documents, representatives, reviews and history are not in the file: they are not the office's to type. Who was
  present is shown and not read.
- A file brings at most 20,000 firms or 5,000 people; a longer export is sent back in parts, and says so.
"""
