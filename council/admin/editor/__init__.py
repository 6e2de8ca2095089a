"""A meeting on one screen: who is there, what is discussed, what the minutes will say.

It is one form that is not saved as one. The page carries what each box said when it was shown; a save writes only
boxes that somebody changed, each only where the row still says what the page showed. Where somebody else changed the
same box, both texts are shown. So two people write minutes at once, one the attendance, one the remarks, and a tab
that is left open stops nobody. A value must have one canonical text, or a box would seem changed that nobody touched.
The meeting has one version for itself and all that is written under it; what is typed and not saved is kept every few
seconds as a draft.
"""
