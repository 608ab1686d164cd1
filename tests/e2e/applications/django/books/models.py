from django.db import models


class Book(models.Model):
    title = models.CharField(max_length=100)
    manuscript = models.FileField(blank=True)

    def __str__(self):
        return f"{self.title}, {self.manuscript.size} bytes" if self.manuscript else self.title
